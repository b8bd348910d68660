import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipInputStream;

/**
 * Writes the directory {@code licences} of a release: its components as text and in CycloneDX, and their licences. The components
 * come from the jars of the release. Ends with 1 if the licence of one is not known.
 *
 * <p>CycloneDX's Maven plugin lists only Maven's dependencies, so it would miss the console's npm packages and Open Liberty.
 *
 * <p>Arguments: the directory with {@code libraries.txt}, the unpacked release, its version, and the plain jar of the command line.
 * The class path of that jar names the libraries that {@code concord.jar} combines.
 */
public final class Components {
    private static final Pattern OWN_JAR = Pattern.compile("(concord[-.]|io\\.concord\\.).*");
    private static final Pattern LIBRARY_JAR = Pattern.compile("(.+?)-(\\d.*)\\.jar");
    private static final Pattern LICENCE_FILE = Pattern.compile("(?:META-INF/)?((?:LICENSE|NOTICE)(?:\\.\\w+)?)");

    /** concord-embedded has such a directory for each library that it has unpacked. */
    private static final Pattern UNPACKED = Pattern.compile("META-INF/licences/([^/]+)-jar/(.*)");

    /** Reveals a library inside another one. */
    private static final Pattern MAVEN_PROPERTIES = Pattern.compile("(.*/)?META-INF/maven/.*/pom\\.properties");

    private static final String CONSOLE_LICENCES = "io/concord/console/licenses.txt";
    private static final Pattern NPM_PACKAGE = Pattern.compile("(?m)^## (\\S+) - (\\S+)(?: \\((.+)\\))?$");

    private record Component(String type, String group, String name, String version, String licence) {
        String url() {
            return "pkg:" + type + "/" + (group.isEmpty() ? "" : group.replace("@", "%40") + "/") + name + "@" + version;
        }

        String line() {
            var fullName = group.isEmpty() ? name : group + (type.equals("npm") ? "/" : ":") + name;
            return "%-48s %-14s %s".formatted(fullName, version, licence);
        }

        String json() {
            return """
                    {"type": "library", "bom-ref": %1$s, %2$s"name": %3$s, "version": %4$s, "purl": %1$s, \
                    "licenses": [{%5$s}]}"""
                    .formatted(
                            quoted(url()),
                            group.isEmpty() ? "" : "\"group\": " + quoted(group) + ", ",
                            quoted(name),
                            quoted(version),
                            licence.contains(" ")
                                    ? "\"expression\": " + quoted(licence)
                                    : "\"license\": {\"id\": " + quoted(licence) + "}");
        }
    }

    private record Library(String group, String licence) {}

    private final Map<String, Library> known = new HashMap<>();
    private final Map<String, Component> components = new TreeMap<>();
    private final Set<String> unknown = new TreeSet<>();
    private final Path release;

    private Components(Path table, Path release) throws IOException {
        this.release = release;
        for (var line : Files.readAllLines(table)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                var columns = line.split(":| +", 3);
                known.put(columns[1], new Library(columns[0], columns[2]));
            }
        }
    }

    public static void main(String[] arguments) throws IOException {
        var sources = Path.of(arguments[0]);
        var table = sources.resolve("libraries.txt");
        var found = new Components(table, Path.of(arguments[1]));
        found.readRelease();
        found.readClassPath(Path.of(arguments[3]));
        found.readOpenLiberty();
        if (!found.unknown.isEmpty()) {
            System.err.println("The archive contains components whose licence is not known: "
                    + String.join(", ", found.unknown) + ". Add each Java library to " + table);
            System.exit(1);
        }
        found.keep("Apache-2.0.txt", Files.readAllBytes(sources.resolve("Apache-2.0.txt")));
        found.keep("concord/LICENSE", Files.readAllBytes(found.release.resolve("LICENSE")));
        found.writeText(arguments[2]);
        found.writeCycloneDx(arguments[2]);
    }

    /** Reads all jars except those of Open Liberty itself. */
    private void readRelease() throws IOException {
        try (var files = Files.walk(release)) {
            for (var file : files.filter(file -> isJar(file.toString())).sorted().toList()) {
                if (!file.startsWith(release.resolve("wlp")) || file.startsWith(release.resolve("wlp/usr"))) {
                    readJar(file);
                }
            }
        }
    }

    private void readClassPath(Path jar) throws IOException {
        try (var opened = new JarFile(jar.toFile())) {
            for (var library : opened.getManifest().getMainAttributes().getValue("Class-Path").split(" ")) {
                readJar(jar.resolveSibling(library));
            }
        }
    }

    private void readOpenLiberty() throws IOException {
        var product = properties(Files.readAllBytes(release.resolve("wlp/lib/versions/openliberty.properties")));
        var version = product.getProperty("com.ibm.websphere.productVersion");
        add(new Component("maven", "io.openliberty", "openliberty-runtime", version, "EPL-2.0"));
        keep("open-liberty/LICENSE", Files.readAllBytes(release.resolve("wlp/LICENSE")));
        keep("open-liberty/NOTICES", Files.readAllBytes(release.resolve("wlp/NOTICES")));
    }

    private void readJar(Path file) throws IOException {
        readJar(file.getFileName().toString(), new ByteArrayInputStream(Files.readAllBytes(file)));
    }

    private void readJar(String jar, InputStream content) throws IOException {
        addJar(jar);
        var entries = new ZipInputStream(content);
        for (var entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
            var path = entry.getName();
            var unpacked = UNPACKED.matcher(path);
            if (isJar(path)) {
                readJar(path.substring(path.lastIndexOf('/') + 1), entries);
            } else if (unpacked.matches()) {
                addJar(unpacked.group(1) + ".jar");
                keepIfLicence(unpacked.group(1) + ".jar", unpacked.group(2), entries);
            } else if (path.endsWith(CONSOLE_LICENCES)) {
                readConsole(entries.readAllBytes());
            } else if (MAVEN_PROPERTIES.matcher(path).matches()) {
                var pom = properties(entries.readAllBytes());
                if (!"io.concord".equals(pom.getProperty("groupId"))) {
                    addJar(pom.getProperty("artifactId") + "-" + pom.getProperty("version") + ".jar");
                }
            } else {
                keepIfLicence(jar, path, entries);
            }
        }
    }

    private void readConsole(byte[] licences) throws IOException {
        keep("console/licenses.txt", licences);
        var packages = NPM_PACKAGE.matcher(new String(licences, StandardCharsets.UTF_8));
        while (packages.find()) {
            var name = packages.group(1);
            var slash = name.indexOf('/');
            if (packages.group(3) == null) {
                unknown.add("the npm package " + name);
            } else {
                var scope = name.substring(0, Math.max(0, slash));
                add(new Component("npm", scope, name.substring(slash + 1), packages.group(2), packages.group(3)));
            }
        }
    }

    private void addJar(String jar) {
        var name = LIBRARY_JAR.matcher(jar);
        if (name.matches() && known.containsKey(name.group(1))) {
            var library = known.get(name.group(1));
            add(new Component("maven", library.group(), name.group(1), name.group(2), library.licence()));
        } else if (!isOwn(jar)) {
            unknown.add(jar);
        }
    }

    private void add(Component component) {
        components.put(component.url(), component);
    }

    private void keepIfLicence(String jar, String path, InputStream content) throws IOException {
        var file = LICENCE_FILE.matcher(path);
        if (file.matches() && !isOwn(jar)) {
            keep(jar.replaceFirst("\\.jar$", "/") + file.group(1), content.readAllBytes());
        }
    }

    private void keep(String path, byte[] content) throws IOException {
        var file = release.resolve("licences").resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }

    private void writeText(String version) throws IOException {
        var text = """
                Concord %s has the MIT licence: concord/LICENSE. It contains the components below.

                components.cdx.json    this list in CycloneDX
                console/licenses.txt   the licences of the npm packages in the console
                open-liberty           the licence of Open Liberty, and the notices of the libraries in it
                NAME-VERSION           the licence and the notices that a Java library brings
                Apache-2.0.txt         the Apache License, for the libraries that bring no copy of it

                %s
                """
                .formatted(version, components.values().stream().map(Component::line).collect(Collectors.joining("\n")));
        keep("README.txt", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes no time and no serial number, so that the same build gives the same file. */
    private void writeCycloneDx(String version) throws IOException {
        var json = """
                {
                  "bomFormat": "CycloneDX",
                  "specVersion": "1.6",
                  "version": 1,
                  "metadata": {
                    "component": {"type": "application", "group": "io.concord", "name": "concord", "version": %s, \
                "licenses": [{"license": {"id": "MIT"}}]}
                  },
                  "components": [
                    %s
                  ]
                }
                """
                .formatted(
                        quoted(version),
                        components.values().stream().map(Component::json).collect(Collectors.joining(",\n    ")));
        keep("components.cdx.json", json.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isJar(String path) {
        return path.endsWith(".jar") || path.endsWith(".war");
    }

    private static boolean isOwn(String jar) {
        return OWN_JAR.matcher(jar).matches();
    }

    private static Properties properties(byte[] content) throws IOException {
        var properties = new Properties();
        properties.load(new ByteArrayInputStream(content));
        return properties;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}

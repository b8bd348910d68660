package io.concord.server.launch;

import io.concord.server.certificates.ContainerStores;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * The files from which Open Liberty configures the server {@code concord}.
 *
 * @param home the directory {@code wlp}
 * @param user the directory {@code usr}
 * @param output the server's directory in {@code WLP_OUTPUT_DIR}
 */
record ServerFiles(Path home, Path user, Path output) {
    private static final Pattern COMMENT = Pattern.compile("<!--.*?-->", Pattern.DOTALL);
    private static final Pattern USERS =
            Pattern.compile("Registry|quickStartSecurity|application-bnd|<(application|enterpriseApplication)\\s");
    private static final String PASSWORDS = "passwords.properties";

    Path server() {
        return user.resolve("servers/concord");
    }

    /** Returns server.xml without its comments. */
    String serverXml() throws IOException {
        return xml(server().resolve("server.xml"));
    }

    /** Returns the files that server.xml includes, and the files in configDropins, without their comments. */
    String otherXml() throws IOException {
        var all = new StringBuilder(xml(server().resolve("logins.xml")) + xml(server().resolve("no-logins.xml")));
        for (var file : dropins()) {
            all.append(xml(file));
        }
        return all.toString();
    }

    /** Returns whether the operator may have added users or applications, which rely on the login features. */
    boolean mayConfigureLogins() throws IOException {
        var xml = serverXml();
        return !dropins().isEmpty()
                || USERS.matcher(xml).find()
                || xml.indexOf("<webApplication") != xml.lastIndexOf("<webApplication");
    }

    /** Returns the lines of all files jvm.options. */
    List<String> jvmOptions() throws IOException {
        return lines(
                home.resolve("etc/jvm.options"),
                home.resolve("usr/shared/jvm.options"),
                user.resolve("shared/jvm.options"),
                server().resolve("configDropins/defaults/jvm.options"),
                server().resolve("jvm.options"),
                server().resolve("configDropins/overrides/jvm.options"));
    }

    /** Returns whether a file sets environment variables, variables of Open Liberty, or libraries with further settings. */
    boolean hasOtherSources() throws IOException {
        var environment = lines(
                home.resolve("java/java.env"),
                home.resolve("etc/default.env"),
                home.resolve("etc/server.env"),
                user.resolve("shared/server.env"),
                server().resolve("server.env"));
        return !environment.isEmpty()
                || list(variables()).stream().anyMatch(file -> !file.endsWith(PASSWORDS))
                || lines(variables().resolve(PASSWORDS)).stream().anyMatch(line -> !line.contains("_password="))
                || Files.exists(server().resolve("lib/global"))
                || Files.exists(user.resolve("shared/config/lib/global"));
    }

    /** Returns the names in bootstrap.properties and in the WAR's microprofile-config.properties. */
    Set<String> propertyNames() throws IOException {
        var all = properties(server().resolve("bootstrap.properties"));
        try (var war = new ZipFile(server().resolve("apps/concord-server.war").toFile())) {
            for (var entry : war.stream()
                    .filter(one -> one.getName().endsWith("/microprofile-config.properties"))
                    .toList()) {
                all.load(war.getInputStream(entry));
            }
        }
        return all.stringPropertyNames();
    }

    /** Returns the password that the start script has generated for Open Liberty's key store. */
    Optional<String> generatedPassword() throws IOException {
        return Optional.ofNullable(
                properties(variables().resolve(PASSWORDS)).getProperty(ContainerStores.PASSWORD_VARIABLE));
    }

    private Path variables() {
        return output.resolveSibling(".variables");
    }

    private List<Path> dropins() throws IOException {
        return Stream.of(
                        list(server().resolve("configDropins/defaults")),
                        list(server().resolve("configDropins/overrides")))
                .flatMap(List::stream)
                .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".xml"))
                .toList();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var files = Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>empty()) {
            return files.toList();
        }
    }

    private static String xml(Path file) throws IOException {
        return COMMENT.matcher(text(file)).replaceAll("");
    }

    private static Properties properties(Path file) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(text(file)));
        return properties;
    }

    private static List<String> lines(Path... files) throws IOException {
        var lines = new ArrayList<String>();
        for (var file : files) {
            text(file)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(lines::add);
        }
        return lines;
    }

    private static String text(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }
}

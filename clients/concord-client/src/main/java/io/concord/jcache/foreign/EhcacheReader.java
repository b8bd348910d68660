package io.concord.jcache.foreign;

import io.concord.jcache.api.InvalidSettingsException;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the root element of one file of Ehcache 3. Templates that no cache uses may contain anything. */
final class EhcacheReader {
    private static final System.Logger LOG = System.getLogger(EhcacheReader.class.getName());
    private static final Set<String> IGNORED = Set.of(
            "default-serializers",
            "default-copiers",
            "persistence",
            "thread-pools",
            "event-dispatch",
            "write-behind",
            "shared-resources",
            "heap-store",
            "disk-store");

    private final String file;
    private final ClassLoader loader;
    private final Predicate<String> hasTimeToLive;
    private final Map<String, XmlElement> templates = new HashMap<>();
    private final Map<String, XmlElement> caches = new LinkedHashMap<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> ignored = new LinkedHashSet<>();
    private final Map<String, ForeignSettings> templatesOfCaches = new HashMap<>();
    private ForeignSettings defaultTemplate = ForeignSettings.NONE;
    private ForeignSettings switches = ForeignSettings.NONE;

    /** @param hasTimeToLive whether a client setting overrides the expiry of a cache */
    EhcacheReader(String file, ClassLoader loader, Predicate<String> hasTimeToLive) {
        this.file = file;
        this.loader = loader;
        this.hasTimeToLive = hasTimeToLive;
    }

    /** @throws InvalidSettingsException with the first problem of each cache */
    EhcacheFile read(XmlElement root) {
        readEach(root.children(), this::collect);
        root.children("service").forEach(service -> readEach(service.children(), this::readService));
        var copiers = new HashMap<String, String>();
        root.child("default-copiers")
                .ifPresent(
                        all -> readEach(all.children(), copier -> copiers.put(copier.required("type"), copier.text())));
        var declared = new LinkedHashMap<String, EhcacheFile.Declared>();
        readEach(
                caches.values(),
                cache -> declared.put(
                        cache.required("alias"), withTemplate(cache).asCache(loader, copiers)));
        if (!problems.isEmpty()) {
            throw new InvalidSettingsException(List.copyOf(problems));
        }
        if (!ignored.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "Concord ignores these parts of " + file + ": " + String.join(", ", ignored)
                            + "; see docs/reference/ehcache-reference.md");
        }
        return new EhcacheFile(declared, templatesOfCaches, defaultTemplate, switches);
    }

    private void readEach(Collection<XmlElement> elements, Consumer<XmlElement> reader) {
        for (var element : elements) {
            try {
                reader.accept(element);
            } catch (IllegalArgumentException e) {
                problems.add(file + ", " + e.getMessage());
            }
        }
    }

    private void collect(XmlElement element) {
        if (element.name().equals("cache")) {
            putOnce(caches, element.allowing("alias", "uses-template").required("alias"), element);
        } else if (element.name().equals("cache-template")) {
            putOnce(templates, element.allowing("name").required("name").strip(), element);
        } else if (IGNORED.contains(element.name())) {
            ignored.add(element.toString());
        } else if (!element.name().equals("service")) {
            throw element.unknown();
        }
    }

    private static void putOnce(Map<String, XmlElement> byName, String name, XmlElement element) {
        if (byName.putIfAbsent(name, element) != null) {
            throw element.invalid("repeats the name '" + name + "'; remove one of the two");
        }
    }

    private void readService(XmlElement service) {
        if (!service.name().equals("jsr107:defaults")) {
            ignored.add(service.toString());
            return;
        }
        service.allowing("default-template", "enable-statistics", "enable-management", "jsr-107-compliant-atomics");
        switches = EhcacheElements.switches(service);
        if (!service.flag("jsr-107-compliant-atomics").orElse(true)) {
            ignored.add("jsr-107-compliant-atomics");
        }
        readEach(service.children(), this::readMapping);
        defaultTemplate = service.attribute("default-template")
                .map(name -> elements("*", List.of(template(service, name))).asTemplate())
                .orElse(ForeignSettings.NONE);
    }

    private void readMapping(XmlElement mapping) {
        var cache = mapping.required("name").strip();
        var template = template(mapping, mapping.required("template"));
        templatesOfCaches.put(cache, elements(cache, List.of(template)).asTemplate());
    }

    private EhcacheElements withTemplate(XmlElement cache) {
        var template = cache.attribute("uses-template").map(name -> template(cache, name));
        return elements(
                cache.required("alias"),
                Stream.concat(Stream.of(cache), template.stream()).toList());
    }

    private EhcacheElements elements(String cache, List<XmlElement> sources) {
        return new EhcacheElements(cache, sources, hasTimeToLive.test(cache), ignored::add);
    }

    private XmlElement template(XmlElement user, String name) {
        return Optional.ofNullable(templates.get(name.strip()))
                .orElseThrow(() -> user.invalid(
                        "names the template '" + name + "'; the file has only " + new TreeSet<>(templates.keySet())));
    }
}

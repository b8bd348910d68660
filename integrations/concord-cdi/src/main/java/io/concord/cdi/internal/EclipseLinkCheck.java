package io.concord.cdi.internal;

import jakarta.persistence.spi.PersistenceProviderResolverHolder;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Finds the persistence units that leave EclipseLink's own cache on. Loaded only if the server has JPA. */
final class EclipseLinkCheck {
    private EclipseLinkCheck() {}

    static List<String> warnings(ClassLoader loader) {
        return loader.resources("META-INF/persistence.xml")
                .flatMap(file -> warnings(file).stream())
                .toList();
    }

    private static List<String> warnings(URL file) {
        try {
            return elements(read(file), "persistence-unit")
                    .filter(unit -> usesEclipseLink(unit) && hasCache(unit))
                    .map(unit -> "The persistence unit '" + unit.getAttribute("name")
                            + "' uses EclipseLink's own cache, which no eviction reaches."
                            + " After a change, cached methods in other instances load the stale row from it."
                            + " Add <shared-cache-mode>NONE</shared-cache-mode> to the unit in persistence.xml.")
                    .toList();
        } catch (IOException
                | SAXException
                | ParserConfigurationException
                | RuntimeException
                | ServiceConfigurationError e) {
            return List.of(
                    "concord-cdi cannot check whether " + file + " turns off the cache of its JPA provider: " + e);
        }
    }

    private static Element read(URL file) throws IOException, SAXException, ParserConfigurationException {
        var parsers = DocumentBuilderFactory.newDefaultNSInstance();
        parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        var connection = file.openConnection();
        // The JDK would keep the archive open after an undeployment.
        connection.setUseCaches(false);
        try (var bytes = connection.getInputStream()) {
            return parsers.newDocumentBuilder().parse(bytes).getDocumentElement();
        }
    }

    private static boolean usesEclipseLink(Element unit) {
        return setting(unit, "jakarta.persistence.provider", "provider")
                .map(Stream::of)
                .orElseGet(() ->
                        PersistenceProviderResolverHolder.getPersistenceProviderResolver()
                                .getPersistenceProviders()
                                .stream()
                                .map(provider -> provider.getClass().getName()))
                .anyMatch(provider -> provider.startsWith("org.eclipse.persistence."));
    }

    private static boolean hasCache(Element unit) {
        var mode = setting(unit, "jakarta.persistence.sharedCache.mode", "shared-cache-mode")
                .orElse("UNSPECIFIED");
        return mode.equals("UNSPECIFIED")
                ? !property(unit, "eclipselink.cache.shared.default").orElse("").equalsIgnoreCase("false")
                : !mode.equals("NONE");
    }

    private static Optional<String> setting(Element unit, String property, String element) {
        return property(unit, property)
                .or(() -> elements(unit, element)
                        .map(found -> found.getTextContent().strip())
                        .findFirst());
    }

    private static Optional<String> property(Element unit, String name) {
        return elements(unit, "property")
                .filter(property -> property.getAttribute("name").equals(name))
                .map(property -> property.getAttribute("value").strip())
                .findFirst();
    }

    private static Stream<Element> elements(Element parent, String name) {
        var found = parent.getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i));
    }
}

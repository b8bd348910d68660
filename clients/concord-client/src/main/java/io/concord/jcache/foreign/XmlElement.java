package io.concord.jcache.foreign;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An element of Ehcache's file. A method that finds invalid contents throws an {@link IllegalArgumentException} with the line. */
final class XmlElement {
    static final String EHCACHE = "http://www.ehcache.org/v3";

    private static final Pattern PROPERTY = Pattern.compile("\\$\\{(.+?)}");

    private final String name;
    private final int line;
    private final Map<String, String> attributes;
    private final List<XmlElement> children = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();

    XmlElement(String name, int line, Map<String, String> attributes) {
        this.name = name;
        this.line = line;
        this.attributes = attributes;
    }

    /** Returns a name that does not depend on the file's prefixes, such as {@code cache} or {@code jsr107:cache}. */
    static String name(String namespace, String localName) {
        if (namespace.startsWith(EHCACHE + "/")) {
            return namespace.substring(EHCACHE.length() + 1) + ":" + localName;
        }
        return namespace.equals(EHCACHE) ? localName : "{" + namespace + "}" + localName;
    }

    String name() {
        return name;
    }

    void add(XmlElement child) {
        children.add(child);
    }

    void append(String characters) {
        text.append(characters);
    }

    List<XmlElement> children() {
        return children;
    }

    List<XmlElement> children(String wanted) {
        return children.stream().filter(child -> child.name.equals(wanted)).toList();
    }

    Optional<XmlElement> child(String wanted) {
        var found = children(wanted);
        if (found.size() > 1) {
            throw found.get(1).invalid("occurs twice; remove one of the two");
        }
        return found.stream().findFirst();
    }

    /** Refuses all other attributes, because a misspelt {@code unit} would silently change a value. */
    XmlElement allowing(String... known) {
        for (var attribute : attributes.keySet()) {
            if (!List.of(known).contains(attribute)) {
                throw invalid("has the unknown attribute '" + attribute + "'; it may have " + List.of(known));
            }
        }
        return this;
    }

    Optional<String> attribute(String wanted) {
        return Optional.ofNullable(attributes.get(wanted));
    }

    String required(String attribute) {
        return attribute(attribute).orElseThrow(() -> invalid("needs the attribute '" + attribute + "'"));
    }

    Optional<Boolean> flag(String attribute) {
        return attribute(attribute).map(value -> switch (value.strip()) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw invalid("has " + attribute + "='" + value + "'; it must be true or false");
        });
    }

    /** Returns the text, with system properties in place of <code>${name}</code>. */
    String text() {
        return PROPERTY.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(property(found.group(1))))
                .strip();
    }

    private String property(String key) {
        return Optional.ofNullable(System.getProperty(key))
                .orElseThrow(() -> invalid("needs the system property '" + key + "', which is not set"));
    }

    /** Returns the number times the factor of its unit, or {@link Long#MAX_VALUE} if that is less. */
    long quantity(Map<String, Long> factors, String defaultUnit) {
        var unit = attribute("unit").orElse(defaultUnit);
        var factor = factors.get(unit);
        if (factor == null) {
            throw invalid("has the unit '" + unit + "'; it must be one of " + new TreeSet<>(factors.keySet()));
        }
        if (!text().matches("\\+?[0-9]{1,40}")) {
            throw invalid("is '" + text() + "'; it must be a whole number, written with digits only");
        }
        return new BigInteger(text())
                .multiply(BigInteger.valueOf(factor))
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    IllegalArgumentException unknown() {
        return invalid("is unknown to Concord in this place, and may change results; correct or remove it");
    }

    IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException("line " + line + ": " + this + " " + problem);
    }

    @Override
    public String toString() {
        return "<" + name + ">";
    }
}

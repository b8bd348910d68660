package io.concord.server.http.requests;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The media types that a request accepts (RFC 9110 §12.5.1). */
public final class Accept {

    private static final String ANY = "*/*";
    private static final Pattern WEIGHT = Pattern.compile("\\s*q\\s*=\\s*(0(?:\\.\\d{0,3})?|1(?:\\.0{0,3})?)\\s*");

    /** A type or a group of types, in lower case. The weight 0 means not acceptable. */
    private record Range(String type, double weight) {

        /** Ignores an invalid weight. */
        static Range of(String text) {
            var parts = text.split(";", -1);
            double weight = Arrays.stream(parts)
                    .skip(1)
                    .map(WEIGHT::matcher)
                    .filter(Matcher::matches)
                    .mapToDouble(matcher -> Double.parseDouble(matcher.group(1)))
                    .findFirst()
                    .orElse(1);
            return new Range(parts[0].trim(), weight);
        }

        boolean isGroup() {
            return type.endsWith("*");
        }
    }

    private final List<Range> ranges;

    private Accept(String header) {
        ranges = Arrays.stream(header.toLowerCase(Locale.ROOT).split(",", -1))
                .map(Range::of)
                .toList();
    }

    public static Accept of(HttpServletRequest request) {
        return parse(Requests.list(request, HttpHeaders.ACCEPT).orElse(""));
    }

    /** Parses the header. An empty header accepts all types. */
    public static Accept parse(String header) {
        return new Accept(header.isBlank() ? ANY : header);
    }

    /**
     * Returns the offered type with the highest weight; empty if none is acceptable. With equal weights, a named type wins over a
     * wildcard. Then the order of the header decides, and then the order of the offer.
     */
    public Optional<String> preferred(String... offered) {
        var preference = Comparator.comparingDouble(Range::weight)
                .reversed()
                .thenComparing(Range::isGroup)
                .thenComparingInt(ranges::indexOf);
        return Stream.of(offered)
                .filter(type -> range(type).weight() > 0)
                .min(Comparator.comparing(this::range, preference));
    }

    /** Returns the most specific range that contains the type. */
    private Range range(String type) {
        return Stream.of(type, type.substring(0, type.indexOf('/')) + "/*", ANY)
                .flatMap(form -> ranges.stream()
                        .filter(range -> range.type().equals(form))
                        .max(Comparator.comparingDouble(Range::weight))
                        .stream())
                .findFirst()
                .orElseGet(() -> new Range(type, 0));
    }
}

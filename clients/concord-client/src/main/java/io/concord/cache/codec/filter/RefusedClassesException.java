package io.concord.cache.codec.filter;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.cache.CacheException;

/** Says that classes are not allowed, with the one line that allows them. It advises no line for a known gadget. */
public final class RefusedClassesException extends CacheException {
    private static final long serialVersionUID = 1L;
    private static final String PAGE = "docs/shared/serialization.md";

    /** The line names a package instead of more classes than this. */
    private static final int CLASSES_OF_PACKAGE_MAX = 3;

    public final transient Set<Class<?>> classes;

    /**
     * @param ownFilter the application's own patterns, which the line must keep
     * @param lacksPreset whether the shared preset would allow the classes, too
     */
    RefusedClassesException(Set<Class<?>> classes, String ownFilter, boolean lacksPreset) {
        super(message(classes, ownFilter, lacksPreset));
        this.classes = Set.copyOf(classes);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    /** Returns whether this exception is a cause of the failure. */
    public static boolean hasCaused(Throwable failure) {
        return failure instanceof RefusedClassesException
                || (failure.getCause() != null && hasCaused(failure.getCause()));
    }

    private static String message(Set<Class<?>> classes, String ownFilter, boolean lacksPreset) {
        var gadget = classes.stream()
                .filter(Gadgets::contains)
                .map(Class::getName)
                .sorted()
                .findFirst();
        if (gadget.isPresent()) {
            return "the class " + gadget.get() + " is not allowed, because attacks on Java serialization use it."
                    + " Cache a record or a plain class instead, for example in place of a projection. See " + PAGE;
        }
        var subject = classes.size() == 1
                ? "the class " + classes.iterator().next().getName() + " is not allowed. To allow it"
                : classes.size() + " classes are not allowed. To allow them";
        return subject + ", set concord.client.serial-filter=" + patterns(classes, ownFilter)
                + (ownFilter.isBlank() ? "" : ";" + ownFilter) + " in all instances"
                + (lacksPreset ? ", or use preset=shared" : "") + ". See " + PAGE;
    }

    /** A package could hide a pattern of the application that rejects a class. */
    private static String patterns(Set<Class<?>> classes, String ownFilter) {
        Map<String, Set<Class<?>>> packages = classes.stream()
                .collect(Collectors.groupingBy(Class::getPackageName, TreeMap::new, Collectors.toSet()));
        return packages.entrySet().stream()
                .flatMap(each -> each.getValue().size() > CLASSES_OF_PACKAGE_MAX
                                && !ownFilter.contains("!")
                                && isHarmless(each.getKey())
                        ? Stream.of(each.getKey() + ".*")
                        : each.getValue().stream().map(Class::getName).sorted())
                .collect(Collectors.joining(";"));
    }

    private static boolean isHarmless(String packageName) {
        return !packageName.matches("|(javax?|(com\\.)?sun|jdk)\\..*") && !Gadgets.occurIn(packageName);
    }
}

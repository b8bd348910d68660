package io.concord.spring.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Replacements for the parts of Spring's own attributes that cannot be stored. Classes are known by name, because the
 * application may lack their libraries.
 */
final class Substitutes {
    /** The attribute in which Spring MVC keeps all flash attributes, as a list of maps. */
    static final String FLASH_MAPS = "org.springframework.web.servlet.support.SessionFlashMapManager.FLASH_MAPS";

    private static final String UPLOAD = "org.springframework.web.multipart.MultipartFile";
    private static final String FAILED_LOGIN = "org.springframework.security.core.AuthenticationException";
    private static final String CONCRETE_FAILED_LOGIN =
            "org.springframework.security.authentication.AuthenticationServiceException";

    private Substitutes() {}

    /** Returns whether the object is an uploaded file. A form with errors has it, but it ends with its request. */
    static boolean isUpload(Object object) {
        for (var type : object.getClass().getInterfaces()) {
            if (type.getName().equals(UPLOAD)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns an exception with the same message, cause and stack trace, of the nearest class that can be stored. Spring Security
     * stores the exception of a failed login, and its cause can come from any library.
     */
    static Throwable exception(Throwable original, Predicate<Throwable> isStorable) {
        for (Class<?> type = original.getClass(); type != null; type = type.getSuperclass()) {
            var copy = copy(original, type).filter(isStorable);
            if (copy.isPresent()) {
                return copy.get();
            }
        }
        return original;
    }

    private static Optional<Throwable> copy(Throwable original, Class<?> type) {
        try {
            var concrete = type.getName().equals(FAILED_LOGIN)
                    ? ClassUtils.forName(CONCRETE_FAILED_LOGIN, type.getClassLoader())
                    : type;
            var copy = (Throwable) concrete.getConstructor(String.class, Throwable.class)
                    .newInstance(original.getMessage(), original.getCause());
            copy.setStackTrace(original.getStackTrace());
            return Optional.of(copy);
        } catch (ReflectiveOperationException noSuchConstructor) {
            return Optional.empty();
        }
    }

    /** Returns a copy of the flash maps with only those flash attributes that can be stored. */
    static List<Object> flashMaps(List<?> maps, FlashCheck check) {
        var copies = new ArrayList<Object>();
        for (var map : maps) {
            // A clone keeps the class, the target path and the expiry.
            var copy = map instanceof HashMap<?, ?> attributes ? attributes.clone() : map;
            if (copy instanceof HashMap<?, ?> attributes) {
                attributes.entrySet().removeIf(entry -> !check.isStorable(entry.getKey(), entry.getValue()));
            }
            copies.add(copy);
        }
        return copies;
    }

    /** Decides about one flash attribute. */
    interface FlashCheck {
        boolean isStorable(Object name, @Nullable Object value);
    }
}

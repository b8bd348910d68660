package io.concord.spring.shop;

import java.io.File;
import java.io.Serializable;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.DataFormatException;
import javax.cache.annotation.CacheResult;
import kotlin.collections.IndexedValue;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.data.domain.Pageable;

/** Cached methods as applications have them. Each returns the number of the call that reached it. */
@SuppressWarnings("unused") // Only the cache uses the arguments.
public class Catalogue {
    /** The name of the cache of all methods. */
    public static final String CACHE = "catalogue";

    private final AtomicInteger calls = new AtomicInteger();

    /** An application's class that was not written with caches in mind. */
    public record Filter(String colour, List<Integer> sizes) {}

    /** An application's class that is not a record. */
    public static final class Product implements Serializable {
        private static final long serialVersionUID = 1;

        private final String name;

        // Justification: the list of a test is serializable.
        @SuppressWarnings("serial")
        private final List<String> parts;

        public Product(String name, List<String> parts) {
            this.name = name;
            this.parts = List.copyOf(parts);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Product product && name.equals(product.name) && parts.equals(product.parts);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /** A class as IDEs and Lombok generate it: with {@code equals}, and not {@code Serializable}. */
    public static final class Query {
        private final String text;
        private final SortedSet<Integer> sizes;

        public Query(String text, Integer... sizes) {
            this.text = text;
            this.sizes = new TreeSet<>(List.of(sizes));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Query query && text.equals(query.text) && sizes.equals(query.sizes);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }
    }

    /** A class like an {@code object} of Kotlin: one instance, and no {@code equals}. */
    public static final class Everything {
        public static final Everything INSTANCE = new Everything();

        private Everything() {}
    }

    /** An enum of the application. */
    public enum Language {
        DE,
        EN
    }

    @Cacheable(CACHE)
    public String all() {
        return answer();
    }

    @Cacheable(CACHE)
    public String byId(long id) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byId(UUID id, Locale locale) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byPrice(@Nullable BigDecimal price) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byProduct(Product product, Instant time) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byAnything(Object argument) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byAnything(Object argument, int page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byFilters(List<Filter> filters) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byPictures(byte[] picture) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byRange(SortedSet<Integer> sizes, OptionalInt page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byFile(File file, Path path) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byClient(InetAddress address, int page) {
        return answer();
    }

    @Cacheable(cacheNames = CACHE, key = "#root.methodName + #p0.colour")
    public String byText(Filter filter) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byIds(List<Long> ids, String language) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byNames(Set<String> names, int page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byProperties(Map<String, String> properties, int page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byColour(Optional<String> colour, int page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byAddress(URI address, int page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byFilter(Filter filter, int page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String page(Pageable page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String page(String name, Pageable page) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byDataClass(IndexedValue<List<String>> value) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byDataClass(IndexedValue<List<String>> value, kotlin.Pair<String, List<Integer>> other) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byTags(String... tags) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byNumbers(List<String> names, int... numbers) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byText(String text) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byText(String text, @Nullable Language language, LocalDate day) {
        return answer();
    }

    @Cacheable(CACHE)
    public String byType(Class<?> type, long id) {
        return answer();
    }

    @Cacheable(cacheNames = CACHE, key = "{#p0, #p1}")
    public String byListOfExpression(String language, long id) {
        return answer();
    }

    @Cacheable(cacheNames = CACHE, key = "{'menu','main'}")
    public String menu() {
        return answer();
    }

    @Cacheable(cacheNames = CACHE, key = "{language: #p0, id: #p1}")
    public String byMapOfExpression(String language, long id) {
        return answer();
    }

    @CacheResult(cacheName = CACHE, exceptionCacheName = "failures")
    public String order(int product) throws SoldOut {
        throw new SoldOut(answer());
    }

    /** Throws an exception that the client may not deserialize. */
    @CacheResult(cacheName = CACHE, exceptionCacheName = "failures")
    public String deliver(int product) throws DataFormatException {
        throw new DataFormatException(answer());
    }

    private String answer() {
        return "call " + calls.incrementAndGet();
    }

    /** Returns a list of another class than {@code List.of} does. */
    public static List<Long> ids(Long... ids) {
        return Arrays.asList(ids);
    }

    /** Like {@link #ids}, for sizes. */
    public static List<Integer> sizes(Integer... sizes) {
        return Arrays.asList(sizes);
    }
}

package io.concord.jdbc.redis;

import com.baomidou.mybatisplus.core.metadata.IPage;
import com.baomidou.mybatisplus.extension.plugins.pagination.Page;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.cache.Cache;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authentication.dao.DaoAuthenticationProvider;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.cache.SpringCacheBasedUserCache;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Cached methods that declare the types of libraries. */
@CacheConfig(cacheNames = Tallies.CACHE)
class Lookups {
    private final AtomicInteger loads = new AtomicInteger();
    private final JdbcTemplate database;

    enum Kind {
        USER_DETAILS(Lookups::user),
        JSON_NODE(Lookups::style),
        MYBATIS_PLUS_PAGE(Lookups::page),
        SPRING_DATA_PAGE(Lookups::slice),
        ROWS(Lookups::rows),
        /** The JSON serializer cannot read it: spring-data-redis#2697. */
        LIST_OF_STREAM(Lookups::ids),
        /** JSON can lose the type of the elements: spring-data-redis#2374. */
        SET_OF_ENUMS(Lookups::days);

        final Function<Lookups, Object> call;

        Kind(Function<Lookups, Object> call) {
            this.call = call;
        }
    }

    Lookups(DataSource database) {
        this.database = new JdbcTemplate(database);
    }

    @Cacheable
    public UserDetails user() {
        return loaded(account("alice"));
    }

    @Cacheable
    public JsonNode style() {
        return loaded(JsonMapper.shared().readTree("{\"layers\": [1, 2.5, true, null, {\"name\": \"roads\"}]}"));
    }

    @Cacheable
    public IPage<Tally> page() {
        return loaded(new Page<Tally>(2, 1, 30).setRecords(new ArrayList<>(List.of(new Tally(4)))));
    }

    @Cacheable
    public Slice<Tally> slice() {
        return loaded(new PageImpl<>(List.of(new Tally(4)), PageRequest.of(2, 1, Sort.by("count")), 30));
    }

    @Cacheable
    public List<Map<String, Object>> rows() {
        return loaded(database.queryForList("select 'tea' name, 3.50 price, timestamp '2026-05-01 10:00:00' sold"));
    }

    @Cacheable
    public List<Long> ids() {
        return loaded(Stream.of(7L, 8L).toList());
    }

    @Cacheable
    public Set<DayOfWeek> days() {
        return loaded(Set.of(DayOfWeek.MONDAY));
    }

    public int loads() {
        return loads.get();
    }

    /** Logs in through Spring Security's user cache, which calls {@code put} itself. */
    public boolean logIn(Cache users) {
        var logins = new DaoAuthenticationProvider(name -> loaded(account(name)));
        logins.setUserCache(new SpringCacheBasedUserCache(users));
        return logins.authenticate(new UsernamePasswordAuthenticationToken("bob", "secret"))
                .isAuthenticated();
    }

    /** Describes a result by its getters, because several of the types have no complete {@code equals}. */
    static String contentOf(Object result) {
        return JsonMapper.shared().writeValueAsString(result);
    }

    private static UserDetails account(String name) {
        return User.withUsername(name).password("{noop}secret").roles("USER").build();
    }

    private <T> T loaded(T result) {
        loads.incrementAndGet();
        return result;
    }
}

package io.concord.benchmarks.comparison;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.jdbc.ConcordDatabaseAutoConfiguration;
import io.concord.spring.boot.ConcordAutoConfiguration;
import io.concord.spring.boot.ConcordConnectionAutoConfiguration;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** An application with cached prices. It either evicts them by key, or lets its cache follow the table. */
public class PriceList {
    static final int ROWS = 2_000;

    private final JdbcTemplate sql;
    private final LongAdder loads = new LongAdder();

    @EnableCaching
    @EnableTransactionManagement
    @ImportAutoConfiguration({
        ConcordConnectionAutoConfiguration.class,
        ConcordAutoConfiguration.class,
        ConcordDatabaseAutoConfiguration.class
    })
    static class Setup {
        @Bean
        PlatformTransactionManager transactionManager(DataSource source) {
            return new JdbcTransactionManager(source);
        }
    }

    public PriceList(DataSource source) {
        this.sql = new JdbcTemplate(source);
    }

    static void createDatabase(Postgres server, String name, int unlistedTables) throws SQLException {
        server.execute("create database " + name);
        var sql = new JdbcTemplate(new DriverManagerDataSource(server.url(name)));
        sql.execute("create table price as select n as id, 10 as cents from generate_series(0, " + ROWS + ") n;"
                + " alter table price add primary key (id); create table stock (like price including all);"
                + " insert into stock select * from price");
        // One transaction cannot hold the locks of all tables.
        sql.execute("do $$ begin for n in 1.." + unlistedTables + " loop"
                + " execute format('create table unlisted_%s (id bigint primary key, name varchar(100))', n);"
                + " if n % 500 = 0 then commit; end if; end loop; end $$");
    }

    /** @param name of the database, and the prefix of the caches */
    static PriceList start(Servers.Secured concord, Postgres server, String name, Map<String, String> following) {
        var settings = new HashMap<String, Object>(following);
        settings.put("concord.client.endpoints", concord.cluster().addresses("http://"));
        settings.put("concord.client.token", concord.token());
        settings.put("concord.client.timeout-millis", Servers.CALL_TIMEOUT_MILLIS);
        settings.put("concord.client.cache-prefix", name + ".");
        settings.put("concord.cache.defaults.values", "local");
        settings.put("concord.cache.defaults.on-unavailable", "fail");
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("benchmark", settings));
        context.registerBean(HikariDataSource.class, () -> {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(server.url(name));
            return pool;
        });
        context.register(Setup.class, PriceList.class);
        context.refresh();
        return context.getBean(PriceList.class);
    }

    public long loads() {
        return loads.sum();
    }

    @Cacheable("prices")
    public List<Integer> price(long id) {
        loads.increment();
        return sql.queryForList("select cents from price where id = ?", Integer.class, id % ROWS);
    }

    @Transactional
    public void raise(long id) {
        sql.update("update price set cents = cents + 1 where id = ?", id);
    }

    @Transactional
    @CacheEvict("prices")
    public void raiseAndEvict(long id) {
        raise(id);
    }

    @Transactional
    public void restock(long id) {
        sql.update("update stock set cents = cents + 1 where id = ?", id);
    }
}

package io.concord.sample;

import java.math.BigDecimal;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads and changes the prices in the database. This code is the same for Concord and for Caffeine. */
@Service
class Prices {
    private final JdbcClient database;
    private final AtomicInteger loads = new AtomicInteger();

    Prices(JdbcClient database) {
        this.database = database;
    }

    /** The result names its load and its process, so that a caller can tell a hit from a miss. */
    @Cacheable(cacheNames = "prices", sync = true)
    public String of(int product) {
        var amount = database.sql("select amount from price where product = ?")
                .param(product)
                .query(BigDecimal.class)
                .single();
        long process = ProcessHandle.current().pid();
        return amount + ", load " + loads.incrementAndGet() + " of process " + process;
    }

    @Transactional
    @CacheEvict(cacheNames = "prices", key = "#product")
    public void change(int product, BigDecimal amount) {
        int rows = database.sql("update price set amount = ? where product = ?")
                .params(amount, product)
                .update();
        if (rows == 0) {
            throw new EmptyResultDataAccessException(1);
        }
    }
}

package io.concord.jdbc;

import org.springframework.transaction.annotation.EnableTransactionManagement;

/** Uses Boot's transaction manager, whose advice surrounds that of the caches. */
class WaitWithJdbcTest extends WaitContract {
    @EnableTransactionManagement(order = 0)
    static class Transactions {}

    @Override
    Class<?> transactions() {
        return Transactions.class;
    }
}

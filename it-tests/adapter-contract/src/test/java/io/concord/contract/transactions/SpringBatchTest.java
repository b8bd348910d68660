package io.concord.contract.transactions;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.concord.contract.transactions.Shop.Form;
import io.concord.contract.transactions.Shops.Link;
import io.concord.spring.ConcordCacheManager;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.repository.support.ResourcelessJobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.core.step.tasklet.Tasklet;
import org.springframework.batch.infrastructure.item.ExecutionContext;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.batch.infrastructure.support.transaction.ResourcelessTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A step of Spring Batch has a transaction, but by default each of its statements commits by itself. */
@ParameterizedClass(name = "the manager is a bean: {0}")
@ValueSource(booleans = {false, true})
class SpringBatchTest {
    @AutoClose
    private final Shops shops = new Shops();

    private final boolean isBean;
    private final SpringShop shop =
            shops.start(Link.HEALTHY, (database, caches) -> new SpringShop(SpringShop.Access.JDBC, database, caches));

    SpringBatchTest(boolean isBean) {
        this.isBean = isBean;
    }

    @BeforeEach
    void cache_a_price() {
        shops.database.insert(1);
        shop.change(Form.EVICTS, 1, 10);
        shop.price(1);
    }

    private void inStep(Runnable body) {
        var jobs = new ResourcelessJobRepository();
        Tasklet tasklet = (contribution, chunk) -> {
            body.run();
            return RepeatStatus.FINISHED;
        };
        var builder = new StepBuilder("bill", jobs);
        var step = isBean ? builder.tasklet(tasklet, managerBean()) : builder.tasklet(tasklet);
        var job = new JobBuilder("nightly", jobs).start(step.build()).build();
        var parameters = new JobParameters();
        var run = jobs.createJobExecution(
                jobs.createJobInstance("nightly", parameters), parameters, new ExecutionContext());

        assertThatNoException().isThrownBy(() -> job.execute(run));

        assertThat(run.getAllFailureExceptions()).isEmpty();
        assertThat(run.getStatus()).isEqualTo(BatchStatus.COMPLETED);
    }

    private ResourcelessTransactionManager managerBean() {
        return shop.context.getAutowireCapableBeanFactory().createBean(ResourcelessTransactionManager.class);
    }

    private int priceElsewhere() {
        return CompletableFuture.supplyAsync(() -> shop.price(1)).join();
    }

    @Test
    void a_step_reads_the_new_price_after_its_eviction_and_a_statement() {
        shop.write(1, 5);

        inStep(() -> {
            shop.changeCache(Form.EVICTS, 1, 5);
            shop.stored(1);
            assertThat(shop.price(1)).isEqualTo(5);
        });
    }

    @Test
    void other_callers_get_a_change_and_the_steps_next_load_before_the_step_ends() {
        inStep(() -> {
            shop.change(Form.PLAIN, 1, 5);
            shop.price(1);

            assertThat(CompletableFuture.supplyAsync(() -> shop.prices.price(1, () -> -1))
                            .join())
                    .isEqualTo(5);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_reload_keeps_the_puts_that_follow_its_clear_and_a_statement(boolean isStep) {
        var cache =
                requireNonNull(shop.context.getBean(ConcordCacheManager.class).getCache("prices"));
        Runnable reload = () -> {
            cache.clear();
            cache.put(1, shop.stored(1) + 1);
        };
        var supports = new TransactionTemplate(shop.context.getBean("database", PlatformTransactionManager.class));
        supports.setPropagationBehavior(TransactionTemplate.PROPAGATION_SUPPORTS);

        if (isStep) {
            inStep(reload);
        } else {
            supports.executeWithoutResult(status -> reload.run());
        }

        assertThat(cache.get(1, Integer.class)).isEqualTo(11);
    }

    @Test
    void the_end_of_a_step_repeats_an_eviction_that_came_before_its_write() {
        inStep(() -> {
            shop.stored(1);
            shop.changeCache(Form.EVICTS, 1, 5);
            assertThat(priceElsewhere()).isEqualTo(10);
            shop.write(1, 5);
        });

        assertThat(priceElsewhere()).isEqualTo(5);
    }
}

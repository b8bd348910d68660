package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.EnableCaching;

@ExtendWith(OutputCaptureExtension.class)
class StartTest {
    @EnableCaching
    @SpringBootApplication
    static class Shop {}

    @Test
    void the_log_names_the_version_that_concord_needs_whether_the_start_fails_or_not(CapturedOutput output) {
        catchThrowable(() -> SpringApplication.run(Shop.class).close());

        assertThat(output)
                .contains("Concord needs Spring Boot 3.5 or newer, but this application has "
                        + System.getProperty("boot") + ".");
    }
}

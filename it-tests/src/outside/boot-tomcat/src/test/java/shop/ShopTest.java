package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@ConcordTest(entries = "config/shop/greeting=hello")
class ShopTest {
    @Test
    void reads_its_configuration_from_the_store(@Value("${greeting}") String greeting) {
        assertThat(greeting).isEqualTo("hello");
    }

    @Test
    void keeps_an_offer_for_an_hour(@Autowired Shop shop, EmbeddedConcord store) {
        var offer = shop.offerFor("alice");
        assertThat(shop.offerFor("alice")).isEqualTo(offer);

        store.advance(Duration.ofHours(1));

        assertThat(shop.offerFor("alice")).isNotEqualTo(offer);
    }
}

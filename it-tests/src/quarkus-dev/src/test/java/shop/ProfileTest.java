package shop;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(ProfileTest.Uncached.class)
class ProfileTest {
    @Inject
    Greetings greetings;

    public static class Uncached implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of("quarkus.cache.enabled", "false");
        }
    }

    @Test
    void a_test_profile_turns_the_caches_off() {
        greetings.forget();

        assertNotEquals(greetings.greeting(), greetings.greeting());
    }
}

package io.concord.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AddressesTest {
    private final Addresses<String> addresses = new Addresses<>();

    @BeforeEach
    void connect() {
        addresses.onView(Map.of("old", "n1"));
    }

    @Test
    void a_new_process_gets_the_messages_before_a_view_has_it() {
        addresses.heard("n1", "new");

        assertThat(addresses.of("n1")).isEqualTo("new");
    }

    @Test
    void a_late_message_of_a_process_that_has_left_does_not_displace_its_successor() {
        addresses.onView(Map.of());
        addresses.onView(Map.of("new", "n1"));

        addresses.heard("n1", "old");

        assertThat(addresses.of("n1")).isEqualTo("new");
    }

    @Test
    void a_process_that_has_left_gets_the_messages_if_the_view_has_no_successor() {
        addresses.onView(Map.of());
        addresses.heard("n1", "new");

        addresses.heard("n1", "old");

        assertThat(addresses.of("n1")).isEqualTo("old");
    }

    @Test
    void a_process_that_has_returned_gets_the_messages_when_it_speaks() {
        addresses.onView(Map.of("new", "n1"));
        addresses.onView(Map.of("new", "n1", "old", "n1"));
        addresses.heard("n1", "new");

        addresses.heard("n1", "old");

        assertThat(addresses.of("n1")).isEqualTo("old");
    }
}

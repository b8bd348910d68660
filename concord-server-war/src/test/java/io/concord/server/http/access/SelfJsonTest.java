package io.concord.server.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.access.Access;
import io.concord.core.access.Grant;
import io.concord.core.access.Identity;
import io.concord.core.access.KeyPattern;
import io.concord.core.access.NamespacePattern;
import io.concord.core.access.Rules;
import io.concord.core.access.Verb;
import io.concord.core.model.Author;
import io.concord.server.service.Caller;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the description of a caller. */
class SelfJsonTest {
    @Test
    void stars_in_a_claim_never_look_like_a_wildcard() {
        var grants = Stream.of("homes/{claim:name}/**", "users/{claim:name}", "users/{claim:name}/photo")
                .map(key -> new Grant(NamespacePattern.ALL, new KeyPattern(key), Set.of(Verb.READ)))
                .toList();
        var identity = new Identity(new Author("", "bob"), Set.of(), Map.of("name", "**"), grants);

        var self = SelfJson.described(
                new Caller(identity, Optional.empty(), Optional.empty()), Access.of(Rules.NONE, identity));

        assertThat(self.getJsonArray("grants"))
                .extracting(grant -> grant.asJsonObject().getString("key"))
                .containsExactly("homes/**/**", "users/**/photo");
    }
}

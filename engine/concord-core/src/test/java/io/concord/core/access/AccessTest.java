package io.concord.core.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.Seeds;
import io.concord.core.model.Author;
import io.concord.core.model.EntryName;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AccessTest {
    private static final Namespace SHOP = new Namespace("shop");
    private static final Namespace BANK = new Namespace("bank");
    private static final Author ALICE = new Author("https://idp", "alice");

    @Test
    void built_in_roles_decide_while_there_are_no_rules() {
        var reader = access(Rules.NONE, "concord-reader");
        var writer = access(Rules.NONE, "concord-writer");
        var admin = access(Rules.NONE, "concord-admin");
        var nobody = access(Rules.NONE, "staff");

        assertThat(verbsOn("a", reader)).containsExactly(Verb.READ, Verb.WATCH);
        assertThat(verbsOn("a", writer)).containsExactly(Verb.READ, Verb.WRITE, Verb.DELETE, Verb.WATCH);
        assertThat(verbsOn("a", admin)).containsExactly(Verb.values());
        assertThat(verbsOn("a", nobody)).isEmpty();
        assertThat(reader.allows(Permission.everything(Verb.READ))).isTrue();
        assertThat(writer.allows(Permission.everything(Verb.DELETE))).isTrue();
        assertThat(writer.allows(Permission.everything(Verb.ADMIN))).isFalse();
    }

    @Test
    void a_grant_can_name_the_namespaces_with_a_prefix() {
        var rules = rules(rule(
                "shop",
                group("shop"),
                grant("shop.**", "a**", Verb.READ),
                grant("shop.eu.**", "b**", Verb.READ),
                grant("shop.eu.users", "c**", Verb.READ)));
        var access = access(rules, "shop");
        var keysByNamespace = Map.of(
                "shop.users",
                "a",
                "shop.eu.carts",
                "ab",
                "shop.eu.users",
                "abc",
                "shop.eu.**",
                "ab",
                "shop",
                "",
                "sh**",
                "");

        keysByNamespace.forEach((namespace, keys) -> {
            for (var key : List.of("a", "b", "c")) {
                var permission = Permission.of(Verb.READ, new Namespace(namespace), KeyRange.prefix(key));
                assertThat(access.allows(permission)).as("%s", permission).isEqualTo(keys.contains(key));
                assertThat(access.explain(permission).grants()).hasSize(keys.contains(key) ? 1 : 0);
            }
        });
    }

    @Test
    void only_the_admin_role_remains_in_force_once_a_rule_exists() {
        var rules = rules(rule("other", group("other"), grant("*", "**", Verb.READ)));

        assertThat(verbsOn("a", access(rules, "concord-reader"))).isEmpty();
        assertThat(verbsOn("a", access(rules, "concord-writer"))).isEmpty();
        assertThat(verbsOn("a", access(rules, "concord-admin"))).containsExactly(Verb.values());
    }

    @Test
    void built_in_roles_decide_again_after_the_last_rule_is_deleted() {
        var rules = rules(rule("other", group("other"), grant("*", "**", Verb.READ)))
                .without("other");

        assertThat(rules.revision()).isEqualTo(2);
        assertThat(verbsOn("a", access(rules, "concord-reader"))).contains(Verb.READ);
    }

    @Test
    void rules_grant_to_groups_subjects_and_all_callers() {
        var one = grant("shop", "a", Verb.READ);

        assertThat(verbsOn("a", access(rules(rule("r", group("staff"), one)), "staff")))
                .containsExactly(Verb.READ);
        assertThat(verbsOn("a", access(rules(rule("r", group("staff"), one)), "stuff")))
                .isEmpty();
        assertThat(verbsOn("a", access(rules(rule("r", new Grantee.Subject("", "alice"), one)))))
                .containsExactly(Verb.READ);
        assertThat(verbsOn("a", access(rules(rule("r", new Grantee.Subject("https://idp", "alice"), one)))))
                .containsExactly(Verb.READ);
        assertThat(verbsOn("a", access(rules(rule("r", new Grantee.Subject("https://other", "alice"), one)))))
                .isEmpty();
        assertThat(verbsOn("a", access(rules(rule("r", new Grantee.Subject("", "bob"), one)))))
                .isEmpty();
        assertThat(verbsOn("a", access(rules(rule("r", Grantee.Anybody.INSTANCE, one)))))
                .containsExactly(Verb.READ);
    }

    @Test
    void a_prefix_pattern_covers_all_keys_with_the_prefix_and_an_exact_pattern_one_key() {
        var access = access(rules(rule(
                "r", Grantee.Anybody.INSTANCE, grant("shop", "carts/**", Verb.READ), grant("shop", "one", Verb.READ))));

        assertThat(access.allows(read("carts/"))).isTrue();
        assertThat(access.allows(read("carts/1"))).isTrue();
        assertThat(access.allows(read("carts"))).isFalse();
        assertThat(access.allows(read("carts0"))).isFalse();
        assertThat(access.allows(read("one"))).isTrue();
        assertThat(access.allows(read("one/1"))).isFalse();
        assertThat(access.allows(Permission.of(Verb.READ, new EntryName(BANK, new Key("one")))))
                .isFalse();
        assertThat(access.allows(Permission.of(Verb.READ, SHOP, KeyRange.prefix("carts/"))))
                .isTrue();
        assertThat(access.allows(Permission.of(Verb.READ, SHOP, KeyRange.prefix("carts"))))
                .isFalse();
        assertThat(access.allows(Permission.whole(Verb.READ, SHOP))).isFalse();
    }

    @Test
    void several_grants_can_cover_a_range_together() {
        var access = access(
                rules(
                        rule("r1", group("staff"), grant("shop", "a**", Verb.READ), grant("*", "b**", Verb.READ)),
                        rule("r2", Grantee.Anybody.INSTANCE, grant("shop", "c", Verb.READ))),
                "staff");

        assertThat(access.allows(range("a", "c"))).isTrue();
        assertThat(access.allows(range("a", "c\0"))).isTrue();
        assertThat(access.allows(range("a", "c\0\0"))).isFalse();
        assertThat(access.allows(range("a", "d"))).isFalse();
        assertThat(access.allows(range("Z", "b"))).isFalse();
    }

    @Test
    void adjacent_spans_join_in_the_order_of_code_points() {
        var access = access(rules(rule(
                "r",
                Grantee.Anybody.INSTANCE,
                // In UTF-16 order, the last of these comes before the second.
                grant("shop", "\uD7FF**", Verb.READ),
                grant("shop", "\uE000**", Verb.READ),
                grant("shop", "\uFFFF**", Verb.READ),
                grant("shop", "\uD800\uDC00**", Verb.READ))));

        assertThat(access.allows(range("\uD7FF", "\uE001"))).isTrue();
        assertThat(access.allows(range("\uFFFF", "\uD800\uDC01"))).isTrue();
        assertThat(access.allows(range("\uE000", "\uD800\uDC01"))).isFalse();
        assertThat(access.allows(range("\uD7FF", "\uD800\uDC00"))).isFalse();
    }

    @Test
    void a_prefix_of_the_last_code_point_covers_all_keys_after_it() {
        var last = Character.toString(Character.MAX_CODE_POINT);
        var access = access(rules(rule("r", Grantee.Anybody.INSTANCE, grant("shop", last + "**", Verb.READ))));

        assertThat(access.allows(Permission.of(Verb.READ, SHOP, new KeyRange("", new Key(last), null))))
                .isTrue();
        assertThat(access.allows(Permission.whole(Verb.READ, SHOP))).isFalse();
    }

    @Test
    void only_a_grant_for_all_namespaces_covers_all_namespaces() {
        var many = access(rules(rule(
                "r", Grantee.Anybody.INSTANCE, grant("shop", "**", Verb.READ), grant("default", "**", Verb.READ))));
        var all = access(rules(rule("r", Grantee.Anybody.INSTANCE, grant("*", "**", Verb.READ))));

        assertThat(many.allows(Permission.everything(Verb.READ))).isFalse();
        assertThat(all.allows(Permission.everything(Verb.READ))).isTrue();
        assertThat(many.allows(Permission.whole(Verb.READ, SHOP))).isTrue();
    }

    @Test
    void an_empty_range_needs_permission_for_some_key_of_its_namespace() {
        var access = access(rules(rule("r", Grantee.Anybody.INSTANCE, grant("shop", "a**", Verb.READ))));

        assertThat(access.allows(range("x", "b"))).isTrue();
        assertThat(access.allows(Permission.of(Verb.READ, BANK, new KeyRange("", new Key("x"), new Key("b")))))
                .isFalse();
    }

    @Test
    void admin_includes_the_other_verbs_on_the_keys_that_it_is_granted_for() {
        var access = access(rules(rule("r", Grantee.Anybody.INSTANCE, grant("shop", "a**", Verb.ADMIN))));

        assertThat(verbsOn("a1", access)).containsExactly(Verb.values());
        assertThat(verbsOn("b", access)).isEmpty();
        assertThat(access.allows(Permission.everything(Verb.ADMIN))).isFalse();
    }

    @Test
    void a_claim_in_a_pattern_limits_the_grant_to_keys_with_the_callers_value() {
        var rules =
                rules(rule("r", Grantee.Anybody.INSTANCE, grant("shop", "tenants/{claim:tenant_id}/**", Verb.READ)));
        var acme = Access.of(rules, new Identity(ALICE, Set.of(), Map.of("tenant_id", "acme"), List.of()));
        var none = Access.of(rules, new Identity(ALICE, Set.of(), Map.of(), List.of()));
        var slash = Access.of(rules, new Identity(ALICE, Set.of(), Map.of("tenant_id", "acme/x"), List.of()));

        assertThat(acme.allows(read("tenants/acme/1"))).isTrue();
        assertThat(acme.allows(read("tenants/acme2/1"))).isFalse();
        assertThat(none.allows(read("tenants//1"))).isFalse();
        assertThat(slash.allows(read("tenants/acme/x/1"))).isFalse();
        assertThat(none.explain(read("tenants/acme/1")).unusable())
                .singleElement()
                .satisfies(grant -> {
                    assertThat(grant.claim()).isEqualTo("tenant_id");
                    assertThat(grant.missing()).isTrue();
                });
        assertThat(slash.explain(read("tenants/acme/1")).unusable())
                .singleElement()
                .matches(grant -> !grant.missing());
    }

    @Test
    void grants_in_a_token_apply_in_addition_to_the_rules() {
        var own = new Identity(ALICE, Set.of(), Map.of(), List.of(grant("shop", "own/**", Verb.WRITE)));

        assertThat(verbsOn("own/1", Access.of(Rules.NONE, own))).containsExactly(Verb.WRITE);
        assertThat(verbsOn("other", Access.of(Rules.NONE, own))).isEmpty();
        assertThat(Access.of(Rules.NONE, own).explain(Permission.of(Verb.WRITE, new EntryName(SHOP, new Key("own/1")))))
                .satisfies(decision -> {
                    assertThat(decision.allowed()).isTrue();
                    assertThat(decision.grants())
                            .singleElement()
                            .extracting(Basis::source)
                            .isEqualTo(new Basis.OfToken(0));
                });
    }

    @Test
    void an_explanation_names_the_covering_grants_and_the_first_gap() {
        var rules = rules(rule(
                "r",
                group("staff"),
                grant("shop", "a**", Verb.READ),
                grant("shop", "a1**", Verb.READ),
                grant("shop", "b**", Verb.READ)));
        var access = access(rules, "staff");

        var allowed = access.explain(range("a", "b5"));
        var refused = access.explain(range("a", "d"));

        assertThat(allowed.allowed()).isTrue();
        assertThat(allowed.rulesRevision()).isEqualTo(1);
        assertThat(allowed.grants())
                .extracting(Basis::source)
                .containsExactly(
                        new Basis.OfRule(rules.find("r").orElseThrow(), 0, group("staff")),
                        new Basis.OfRule(rules.find("r").orElseThrow(), 2, group("staff")));
        assertThat(refused.allowed()).isFalse();
        assertThat(refused.firstGap()).contains("c");
    }

    /** Compares decisions about random ranges and grants with a check of every key of a small alphabet. */
    @Tag("random")
    @Test
    void decisions_about_ranges_match_a_check_of_every_key() {
        var random = new Random(Seeds.FIRST);
        // The keys are all texts of one to three of these letters, and some others.
        var letters = List.of("\0", "a", "\uE000", "\uD83D\uDE00", Character.toString(Character.MAX_CODE_POINT));
        var keys = new ArrayList<Key>();
        for (var one : letters) {
            keys.add(new Key(one));
            for (var two : letters) {
                keys.add(new Key(one + two));
                letters.forEach(three -> keys.add(new Key(one + two + three)));
            }
        }
        keys.addAll(List.of(new Key("zz"), new Key("\0zz"), new Key("azz"), new Key("\uD83D\uDE00zz")));
        int covered = 0;
        int ranges = 20 * Seeds.COUNT;
        for (int i = 0; i < ranges; i++) {
            var grants = new ArrayList<Grant>();
            for (int n = random.nextInt(9); n >= 0; n--) {
                var pattern = keys.get(random.nextInt(keys.size())).text() + (random.nextInt(4) == 0 ? "" : "**");
                grants.add(grant(
                        random.nextBoolean() ? "shop" : "*", random.nextInt(30) == 0 ? "**" : pattern, Verb.READ));
            }
            var access = access(rules(rule("r", Grantee.Anybody.INSTANCE, grants.toArray(Grant[]::new))));
            var range = new KeyRange(
                    random.nextInt(3) == 0
                            ? keys.get(random.nextInt(keys.size())).text()
                            : "",
                    random.nextBoolean() ? keys.get(random.nextInt(keys.size())) : null,
                    random.nextBoolean() ? keys.get(random.nextInt(keys.size())) : null);
            var within = keys.stream().filter(range::contains).toList();
            var permission = Permission.of(Verb.READ, SHOP, range);
            var allowed = access.allows(permission);

            if (allowed) {
                covered += within.isEmpty() ? 0 : 1;
                assertThat(within)
                        .as("%s by %s", range, grants)
                        .allMatch(key -> access.allows(Permission.of(Verb.READ, new EntryName(SHOP, key))));
            }
            assertThat(access.explain(permission).allowed()).isEqualTo(allowed);
            if (access.explain(permission).firstGap().isPresent()) {
                assertThat(allowed).as("%s by %s", range, grants).isFalse();
            }
        }
        assertThat(covered).isGreaterThan(ranges / 40);
    }

    @Test
    void an_invalid_or_too_large_rule_is_refused() {
        assertThatThrownBy(() -> new Rule("r", List.of(), List.of(Grant.everywhere(Set.of(Verb.READ)))))
                .isInstanceOf(InvalidValueException.class)
                .hasMessageContaining("0 grantees");
        assertThatThrownBy(() -> new Rule("r", List.of(Grantee.Anybody.INSTANCE), List.of()))
                .hasMessageContaining("0 grants");
        assertThatThrownBy(() -> rule("a b", Grantee.Anybody.INSTANCE, grant("*", "**", Verb.READ)))
                .hasMessageContaining("'a b' cannot be the name of a rule");
        assertThatThrownBy(() -> new Grant(NamespacePattern.ALL, KeyPattern.ALL, Set.of()))
                .hasMessageContaining("no verb");
        assertThatThrownBy(() -> Verb.of("Read")).hasMessageContaining("read, write, delete, watch, admin");
        var wide = grant("*", "x".repeat(1000) + "**", Verb.READ);
        assertThatThrownBy(() -> rule(
                        "r",
                        Grantee.Anybody.INSTANCE,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide,
                        wide))
                .hasMessageContaining("limit is 16384");
    }

    private static List<Verb> verbsOn(String key, Access access) {
        return List.of(Verb.values()).stream()
                .filter(verb -> access.allows(Permission.of(verb, new EntryName(SHOP, new Key(key)))))
                .toList();
    }

    private static Permission read(String key) {
        return Permission.of(Verb.READ, new EntryName(SHOP, new Key(key)));
    }

    private static Permission range(String from, String to) {
        return Permission.of(Verb.READ, SHOP, new KeyRange("", new Key(from), new Key(to)));
    }

    private static Access access(Rules rules, String... groups) {
        return Access.of(rules, Identity.of(ALICE, List.of(groups)));
    }

    private static Rules rules(Rule... rules) {
        var all = Rules.NONE;
        for (var rule : rules) {
            all = all.with(rule);
        }
        return all;
    }

    private static Rule rule(String name, Grantee grantee, Grant... grants) {
        return new Rule(name, List.of(grantee), List.of(grants));
    }

    private static Grantee group(String name) {
        return new Grantee.Group(name);
    }

    private static Grant grant(String namespace, String key, Verb... verbs) {
        return new Grant(new NamespacePattern(namespace), new KeyPattern(key), Set.of(verbs));
    }
}

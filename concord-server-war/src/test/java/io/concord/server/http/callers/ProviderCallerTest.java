package io.concord.server.http.callers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.access.Permission;
import io.concord.core.access.Role;
import io.concord.core.access.Rules;
import io.concord.core.access.Verb;
import io.concord.server.config.AccessSettings;
import io.concord.server.config.JwtOptions;
import io.concord.server.config.PathAccess;
import io.concord.server.config.ProviderGroups;
import io.concord.server.config.ProviderRules;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how claims become groups, roles and a name. {@code IdentityProvidersIT} has whole tokens on real servers. */
class ProviderCallerTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000);

    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', delimiter = '|', textBlock = """
    realm_access.roles | 'realm_access':{'roles':['a','b']} | [a, b]
    resource_access.kv.prod.roles | 'resource_access':{'kv':{},'kv.prod':{'roles':['a']}} | [a]
    https://example.com/groups | 'https://example.com/groups':['a'] | [a]
    kubernetes.io.namespace | 'kubernetes.io':{'namespace':'shop'} | [shop]
    a.b | 'a':{'b':'nested'},'a.b':'exact' | [exact]
    scope,scp | 'scope':' a  b','scp':['c'] | [a, b, c]
    groups | 'groups':'not concord-admin' | [not concord-admin]
    roles | 'groups':['concord-admin'] | []
    roles | 'roles':['a',1,null,['b'],{'c':'d'},'','\\ud800'] | [a]
    a,b,c,d.e,f.g,a. | 'a':{'x':'y'},'b':null,'c':1,'d':'e','f':[{'g':'h'}] | []
    roles | 'roles':['/ops'] | [/ops, concord-admin]
    roles | 'roles':['/Ops','/ops/guests','ops'] | [/Ops, /ops/guests, ops]
    """)
    void groups_come_from_the_listed_claims(String listed, String claims, String groups) {
        var settings = new ProviderGroups(List.of(listed.split(",", -1)), Map.of(Role.ADMIN, List.of("/ops")));

        assertThat(caller(settings, claims).identity().groups()).hasToString(groups);
    }

    @Test
    void by_default_other_claims_give_no_role_and_the_refusal_names_the_setting() {
        var caller =
                caller(ProviderGroups.STANDARD, "'groups':['staff'],'roles':['concord-admin'],'scope':'concord-admin'");

        assertThatThrownBy(
                        () -> new AccessControl().require(caller, Rules.NONE, List.of(Permission.anything(Verb.READ))))
                .hasMessageContainingAll("were read: groups (groups found: 1)", "concord.auth.groups-claims");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', delimiter = '|', textBlock = """
    'upn':'alice@example.com','preferred_username':'alice' | alice@example.com
    'upn':7,'preferred_username':'alice' | alice
    'upn':' ','preferred_username':null | ~~
    """)
    void the_name_does_not_replace_the_subject(String claims, String name) {
        var caller = caller(ProviderGroups.STANDARD, claims);

        assertThat(caller.name()).isEqualTo(name);
        assertThat(caller.author().subject()).isEqualTo("7f3a");
    }

    private static Caller caller(ProviderGroups groups, String claims) {
        var rules = new ProviderRules(
                "i",
                Set.of("a"),
                "RS256",
                Duration.ofDays(1),
                Duration.ZERO,
                groups,
                Duration.ofMinutes(1),
                JwtOptions.NONE);
        var access = new AccessSettings(
                true, true, rules, Duration.ZERO, Optional.empty(), PathAccess.READER, PathAccess.READER);
        var token = Stream.of(
                        "{'alg':'RS256'}", "{'iss':'i','aud':'a','sub':'7f3a','exp':2000," + claims + "}", "signature")
                .map(part -> Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(part.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
        return new ProviderCaller(token, ProviderCaller.checkForm(access, token, NOW))
                .known(access, () -> false)
                .caller();
    }
}

package io.concord.server;

import io.concord.server.LibertyConfiguration.Element;
import io.concord.server.config.AccessSettings;
import io.concord.server.config.HostServer;
import io.concord.server.config.JwtOptions;
import io.concord.server.config.ShippedServer;
import io.concord.server.http.admission.ContainerGateInitializer;
import jakarta.servlet.ServletContext;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Finds out which protections the server around Concord has. It reads the configuration each time, because an operator can change it. */
final class Protections {
    private static final System.Logger LOG = System.getLogger(Protections.class.getName());

    /** The name of the application in concord.xml. */
    private static final String APPLICATION = "concord-server";

    private static final String METRICS = "com.ibm.ws.microprofile.metrics";
    private static final String OPENAPI = "io.openliberty.microprofile.openapi";
    private static final String JWT = "com.ibm.ws.security.mp.jwt";
    private static final String WEB_SECURITY = "com.ibm.ws.webcontainer.security.WebAppSecurityCollaboratorImpl";

    /** The attributes of an {@code mpJwt} element, and the settings that mean the same. */
    private static final Map<String, String> JWT_SETTINGS = Map.of(
            "issuer", "mp.jwt.verify.issuer",
            "audiences", "mp.jwt.verify.audiences",
            "jwksUri", "mp.jwt.verify.publickey.location",
            "signatureAlgorithm", "mp.jwt.verify.publickey.algorithm");

    private static final String NO_GATE =
            "the gate is missing, so /metrics or /openapi would show Concord without a token;"
                    + " copy the folder 'concord' of this release, and add <include location=\"concord/concord.xml\"/> to"
                    + " server.xml, which has the bell for it";

    private static final String LOGGED_TOKENS = "the feature mpJwt makes Open Liberty examine the tokens for Concord,"
            + " and write those that it refuses to its log; add"
            + " <webAppSecurity useAuthenticationDataForUnprotectedResource=\"false\"/> to server.xml";

    private final ServletContext context;
    private final AtomicBoolean warned = new AtomicBoolean();

    Protections(ServletContext context) {
        this.context = context;
    }

    HostServer server() {
        return new HostServer(ShippedServer.isRunning(), ShippedServer.isRunning() ? Map.of() : jwtSettings(), gaps());
    }

    /** Returns a sentence for each missing protection, with the line to add. */
    List<String> gaps() {
        var gaps = new ArrayList<String>();
        if (!ContainerGateInitializer.isInstalled(context) && (isExposedAt("/metrics") || isExposedAt("/openapi"))) {
            gaps.add(NO_GATE);
        }
        if (!ShippedServer.isRunning()
                && examinesAllTokens()
                && !jwtElements().stream().allMatch(Protections::leavesOutConcord)) {
            gaps.add(LOGGED_TOKENS);
        }
        return gaps;
    }

    /** Returns a sentence for each attribute of {@code mpJwt} that makes the server refuse tokens that Concord accepts. */
    List<String> ignoredLimits(AccessSettings access) {
        var ignored = new ArrayList<String>();
        if (ShippedServer.isRunning() || !access.enabled() || !access.provider()) {
            return ignored;
        }
        long ageMillis = access.rules().ageMax().toMillis();
        long skewMillis = access.providerClockSkew().toMillis();
        for (var jwt : jwtElements()) {
            if (isWithin(jwt, "tokenAge", 1, ageMillis == 0 ? Long.MAX_VALUE : ageMillis)) {
                ignored.add("Concord ignores tokenAge of mpJwt, and accepts older tokens; set " + JwtOptions.AGE);
            }
            if (isWithin(jwt, "clockSkew", 0, skewMillis)) {
                ignored.add("Concord ignores clockSkew of mpJwt, and tolerates more; set " + JwtOptions.CLOCK_SKEW);
            }
            if (jwt.get("keyManagementKeyAlias").isPresent()) {
                ignored.add(
                        "Concord ignores keyManagementKeyAlias of mpJwt, and accepts only tokens without encryption");
            }
        }
        return ignored;
    }

    private static boolean isWithin(Element element, String duration, long fromMillis, long belowMillis) {
        return element.attributes().get(duration) instanceof Long millis
                && millis >= fromMillis
                && millis < belowMillis;
    }

    /** Returns whether this path of the server shows Concord to callers that the server has not checked. True if that is unknown. */
    boolean isExposedAt(String path) {
        if (ShippedServer.isRunning()) {
            return true;
        }
        var isMetrics = path.equals("/metrics");
        return elements(isMetrics ? METRICS : OPENAPI)
                .map(found -> isMetrics ? isOpen(found) : hasOpenApi() && !excludesConcord(found))
                .orElse(true);
    }

    private static boolean isOpen(List<Element> metrics) {
        return metrics.stream().noneMatch(element -> element.has("authentication", "true"));
    }

    private static boolean hasOpenApi() {
        return Protections.class.getResource("/org/eclipse/microprofile/openapi/OASFactory.class") != null;
    }

    private static boolean excludesConcord(List<Element> openApi) {
        return openApi.stream()
                .flatMap(element -> element.get("excludeApplication").stream())
                .anyMatch(names -> List.of(names.split(",", -1)).contains(APPLICATION));
    }

    private boolean examinesAllTokens() {
        return elements(WEB_SECURITY).orElse(List.of()).stream()
                .noneMatch(security -> security.has("useAuthenticationDataForUnprotectedResource", "false"));
    }

    private static boolean leavesOutConcord(Element jwt) {
        return jwt.has("ignoreApplicationAuthMethod", "false") && !jwt.has("id", "defaultMpJwt");
    }

    private Map<String, String> jwtSettings() {
        var settings = new HashMap<String, String>();
        var elements = jwtElements();
        if (elements.size() == 1) {
            JWT_SETTINGS.forEach(
                    (attribute, key) -> elements.get(0).get(attribute).ifPresent(value -> settings.put(key, value)));
        }
        return settings;
    }

    /** Open Liberty adds an element by itself, and uses it only if there is no other. */
    private List<Element> jwtElements() {
        var all = elements(JWT).orElse(List.of());
        return all.stream()
                .filter(jwt -> all.size() == 1 || !jwt.has("id", "defaultMpJwt"))
                .toList();
    }

    private Optional<List<Element>> elements(String pid) {
        try {
            return Optional.of(new LibertyConfiguration(context).elements(pid));
        } catch (ReflectiveOperationException | RuntimeException e) {
            if (!warned.getAndSet(true)) {
                LOG.log(
                        Level.WARNING,
                        "the configuration of this Open Liberty version cannot be read (" + e + "), so Concord protects"
                                + " /metrics and /openapi itself, and neither uses nor checks the mpJwt elements");
            }
            return Optional.empty();
        }
    }
}

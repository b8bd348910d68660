package io.concord.server.http.admission;

import io.concord.core.format.Utf8;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Reason;
import io.concord.core.protocol.Headers;
import io.concord.server.http.requests.Requests;
import io.concord.server.service.RequestFailure;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the reason of a request: UTF-8, in which any byte may be percent-encoded. Any other {@code %} is itself. */
final class ReasonHeader {
    private static final Pattern OCTET = Pattern.compile("%(\\p{XDigit}{2})");

    private ReasonHeader() {}

    static Optional<String> of(HttpServletRequest request) {
        return request.getHeader(Headers.REASON) == null
                ? Optional.empty()
                : Requests.single(request, Headers.REASON)
                        .filter(sent -> !sent.isBlank())
                        .map(ReasonHeader::decoded);
    }

    /** @param sent has a char for each byte of the header */
    private static String decoded(String sent) {
        var octets = OCTET.matcher(sent)
                .replaceAll(
                        octet -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octet.group(1), 16))));
        var text = Utf8.decode(octets.getBytes(StandardCharsets.ISO_8859_1))
                .orElseThrow(() -> RequestFailure.invalid(
                        "the header " + Headers.REASON + " is not UTF-8; percent-encode it, and write % as %25"));
        try {
            return Reason.check(text);
        } catch (InvalidValueException e) {
            throw RequestFailure.invalid("the header " + Headers.REASON + " is invalid: " + e.getMessage());
        }
    }
}

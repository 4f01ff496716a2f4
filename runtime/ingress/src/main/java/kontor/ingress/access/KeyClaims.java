package kontor.ingress.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.policy.Policies;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/** Reads the claims of a new key, and checks them against the policies of its roles. */
@ApiStatus.Internal
public final class KeyClaims {
    private static final int MAX_CLAIMS = 50;
    private static final int MAX_VALUES = 1_000;

    private KeyClaims() {}

    /** Reads an object whose members are texts, whole numbers, or lists of these. Refused with KON-1422. */
    public static Map<String, List<String>> read(JsonNode given) {
        if (!given.isMissingNode() && !given.isNull() && (!given.isObject() || given.size() > MAX_CLAIMS)) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    "/claims",
                    "expected an object of up to " + MAX_CLAIMS + " claims, as {\"sub\":\"ada\"}");
        }
        var claims = new TreeMap<String, List<String>>();
        for (var claim : given.properties()) {
            var value = claim.getValue();
            var values =
                    (value.isArray() ? value.valueStream() : Stream.of(value).filter(one -> !one.isNull())).toList();
            if (!JwtClaims.isName(claim.getKey())
                    || values.size() > MAX_VALUES
                    || !values.stream().allMatch(KeyClaims::isValue)) {
                throw Refusal.at(
                        Code.BODY_MISFIT,
                        "/claims/" + Fit.escape(claim.getKey()),
                        "expected a text of up to " + Admission.MAX_ID + " characters, or a list of up to " + MAX_VALUES
                                + " such texts");
            }
            claims.put(claim.getKey(), values.stream().map(JsonNode::asText).toList());
        }
        return claims;
    }

    private static boolean isValue(JsonNode value) {
        return (value.isTextual() || value.isIntegralNumber()) && value.asText().length() <= Admission.MAX_ID;
    }

    /** Returns the claims that the policies of these roles use and the key lacks. With those, it matches no row. */
    public static List<String> missing(Policies policies, List<String> roles, Map<String, List<String>> claims) {
        return roles.stream()
                .flatMap(role -> policies.claimsOf(role).stream())
                .filter(claim -> claims.getOrDefault(claim, List.of()).stream().allMatch(String::isEmpty))
                .distinct()
                .toList();
    }
}

package kontor.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The API key or token of an attempt. */
record Credential(String text) {
    /** The claims that the standards change with each token of the same caller. */
    private static final List<String> OF_ONE_TOKEN = List.of("exp", "iat", "nbf", "jti", "auth_time", "nonce", "sid");

    Credential {
        text = text.strip();
        // The JDK's own refusal would quote the key.
        if (!text.matches("[!-~]+")) {
            throw new IllegalArgumentException("the key is empty, or has spaces or characters outside of ASCII");
        }
    }

    /** Whether this is a later token with the same claims. Any other credential may have idempotency keys of its own. */
    boolean renews(Credential earlier) {
        var claims = lastingClaims();
        return claims != null && claims.equals(earlier.lastingClaims());
    }

    private @Nullable JsonNode lastingClaims() {
        var parts = text.split("\\.", -1);
        try {
            return parts.length == 3
                            && WireJson.parse(Base64.getUrlDecoder().decode(parts[1])) instanceof ObjectNode claims
                    ? claims.remove(OF_ONE_TOKEN)
                    : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}

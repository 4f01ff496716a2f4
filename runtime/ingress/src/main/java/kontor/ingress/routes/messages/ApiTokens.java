package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import kontor.ingress.access.JwtVerifier;
import kontor.ingress.access.Keys;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The bearer tokens of a business's own API. A token is never stored; only its account and its hash are. */
public final class ApiTokens {
    /** The message type of a call to a business's API. */
    static final String CALLED = "API.called";

    private static final String KEYS = "ApiKey";
    private final Queries store;
    private final @Nullable JwtVerifier verifier;

    public ApiTokens(Queries store, @Nullable JwtVerifier verifier) {
        this.store = store;
        this.verifier = verifier;
    }

    /**
     * Returns the account of a key ({@code <id>.<secret>}) or of a JWT, which has a second dot; null if the token is
     * invalid. Keys are not cached, so a deleted key is refused at once.
     */
    @Nullable
    String account(String token) {
        int dot = token.indexOf('.');
        if (dot <= 0) {
            return null;
        }
        if (token.indexOf('.', dot + 1) >= 0) {
            return verifier == null ? null : verifier.account(token);
        }
        var key = Futures.await(store.entity(KEYS, token.substring(0, dot))).orElse(null);
        if (key == null || !key.exists() || key.state() == null) {
            return null;
        }
        var state = key.state();
        return same(Keys.hash(token), state.path("hash").asText()) ? textOf(state.get("account")) : null;
    }

    private static boolean same(String a, String b) {
        return MessageDigest.isEqual(a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the data of an {@code API.called} with its token replaced by the hash. Refused (KON-1401) if it has
     * neither an account nor a token. A given account is trusted: the sender has authenticated it.
     */
    JsonNode withoutToken(JsonNode data) {
        if (!(data instanceof ObjectNode called)) {
            return data;
        }
        var account = textOf(called.get("account"));
        var token = textOf(called.get("token"));
        if (account == null && token == null) {
            throw unauthenticated();
        }
        if (token == null) {
            return called;
        }
        var stored = called.deepCopy().put("token", Keys.hash(token));
        return account == null ? stored.put("account", account(token)) : stored;
    }

    static KontorException unauthenticated() {
        return new KontorException(
                Code.NOT_AUTHENTICATED,
                "the call names neither an account nor a token; send Authorization: Bearer <key or JWT>");
    }

    private static @Nullable String textOf(@Nullable JsonNode node) {
        return node == null || !node.isTextual() || node.textValue().isEmpty() ? null : node.textValue();
    }
}

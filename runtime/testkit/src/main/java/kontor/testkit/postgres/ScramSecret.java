package kontor.testkit.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jetbrains.annotations.ApiStatus;

/**
 * A password in the form in which PostgreSQL stores it (RFC 5803), with one iteration. A client repeats the iterations for each
 * connection, and the usual 4,096 take longer than most tests.
 */
@ApiStatus.Internal
public final class ScramSecret {
    private static final String HMAC = "HmacSHA256";
    private static final String SALT = "kontor-test-salt";
    private static final String FIRST_BLOCK = "\0\0\0\1";

    private ScramSecret() {}

    public static String of(String password) {
        try {
            var salted = hmac(password.getBytes(UTF_8), SALT + FIRST_BLOCK);
            var stored = MessageDigest.getInstance("SHA-256").digest(hmac(salted, "Client Key"));
            var base64 = Base64.getEncoder();
            return "SCRAM-SHA-256$1:%s$%s:%s"
                    .formatted(
                            base64.encodeToString(SALT.getBytes(UTF_8)),
                            base64.encodeToString(stored),
                            base64.encodeToString(hmac(salted, "Server Key")));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        var mac = Mac.getInstance(HMAC);
        mac.init(new SecretKeySpec(key, HMAC));
        return mac.doFinal(text.getBytes(UTF_8));
    }
}

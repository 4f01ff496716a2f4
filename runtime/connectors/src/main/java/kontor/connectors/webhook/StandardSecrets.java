package kontor.connectors.webhook;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import java.security.SecureRandom;
import java.util.Base64;

/** Secrets as the Standard Webhooks specification writes them: {@code whsec_} and a key in Base64. */
public final class StandardSecrets {
    private static final String PREFIX = "whsec_";
    private static final int KEY_BYTES = 32;
    private static final SecureRandom CHANCE = new SecureRandom();

    private StandardSecrets() {}

    /** A new secret. */
    public static String generate() {
        var key = new byte[KEY_BYTES];
        CHANCE.nextBytes(key);
        return PREFIX + Base64.getEncoder().encodeToString(key);
    }

    /** Whether a text is such a secret; the prefix may be missing. */
    public static boolean isValid(String secret) {
        try {
            return key(secret).length > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static byte[] key(String secret) {
        return Base64.getDecoder().decode(secret.startsWith(PREFIX) ? secret.substring(PREFIX.length()) : secret);
    }

    static Webhook signer(String secret) {
        try {
            return new Webhook(key(secret));
        } catch (EmptyWebhookSecretException e) {
            throw new IllegalArgumentException(e);
        }
    }
}

package kontor.ingress.routes;

import java.security.SecureRandom;
import java.time.InstantSource;
import kontor.ingress.http.Call;
import kontor.kernel.message.Ids;
import org.jspecify.annotations.Nullable;

/** Generates ids for messages and entities that arrive without one: 26 characters that sort by time. */
public final class IdGenerator {
    private static final char[] ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz".toCharArray();
    private static final int TIME_LENGTH = 10;
    private static final int RANDOM_LENGTH = 16;

    private final SecureRandom random = new SecureRandom();
    private final InstantSource clock;

    public IdGenerator(InstantSource clock) {
        this.clock = clock;
    }

    public String next() {
        var id = new char[TIME_LENGTH + RANDOM_LENGTH];
        long millis = clock.millis();
        for (int i = TIME_LENGTH - 1; i >= 0; i--) {
            id[i] = ALPHABET[(int) (millis & 31)];
            millis >>>= 5;
        }
        var bytes = new byte[RANDOM_LENGTH];
        random.nextBytes(bytes);
        for (int i = 0; i < RANDOM_LENGTH; i++) {
            id[TIME_LENGTH + i] = ALPHABET[bytes[i] & 31];
        }
        return new String(id);
    }

    /** Returns the id of a request's message: its {@code Idempotency-Key}, or else a new id. */
    public String forMessage(Call call) {
        var key = call.idempotencyKey();
        return key == null ? next() : key;
    }

    /** Returns the id of an entity to create. It is derived from the key, so that a retry means the same entity. */
    public String forEntity(String source, @Nullable String key) {
        return key == null ? next() : Ids.ofStep(source, 0, key);
    }
}

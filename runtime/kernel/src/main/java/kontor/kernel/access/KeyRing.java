package kontor.kernel.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.access.StoredKey.Change;
import kontor.kernel.access.StoredKey.Secret;
import kontor.kernel.model.Nearest;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * All stored keys and console sessions. Every change returns a new ring.
 *
 * @param closed whether an administrator's key was ever created. It is never reset, because a revocation must not open
 *     a node
 * @param keys least recently changed first
 * @param sessions oldest first
 * @param issuers for each prefix of the claim {@code sub} that customers have used, the issuer of their accounts
 */
public record KeyRing(
        boolean closed,
        List<StoredKey> keys,
        List<Session> sessions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> issuers) {
    public static final KeyRing EMPTY = new KeyRing(false, List.of(), List.of());

    public static final int MOST_KEYS = 1_000;
    public static final int MOST_SESSIONS = 2_000;
    static final int MAX_SESSIONS_PER_PERSON = 20;

    /** The ring is stored in one write, so the claims of all sessions are limited. */
    private static final int MAX_CLAIM_CHARACTERS = 150_000;

    /** Excludes {@code @} and {@code :}, which occur in the names of people and tokens. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,63}");

    /**
     * A person's sign-in to the console.
     *
     * @param hash the SHA-256 of its token, hexadecimal
     */
    public record Session(
            String name,
            List<String> roles,
            String hash,
            Instant startedAt,
            Instant expiresAt,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> claims) {
        public Session {
            // The JSON omits an empty map.
            claims = claims == null ? Map.of() : claims;
        }

        /** A session without claims. */
        public Session(String name, List<String> roles, String hash, Instant startedAt, Instant expiresAt) {
            this(name, roles, hash, startedAt, expiresAt, Map.of());
        }
    }

    public KeyRing {
        // The JSON omits an empty map.
        issuers = issuers == null ? Map.of() : issuers;
    }

    /** A ring of a store that no customer has used. */
    public KeyRing(boolean closed, List<StoredKey> keys, List<Session> sessions) {
        this(closed, keys, sessions, Map.of());
    }

    /** Records the issuer whose customers use a prefix. */
    public KeyRing withIssuer(String prefix, String issuer) {
        var next = new TreeMap<>(issuers);
        next.put(prefix, issuer);
        return new KeyRing(closed, keys, sessions, next);
    }

    public @Nullable StoredKey key(String name) {
        return keys.stream().filter(key -> key.name().equals(name)).findFirst().orElse(null);
    }

    /**
     * Adds a key. The name of a revoked or expired key can be used again.
     *
     * <p>Refused with KON-1653 (the name), KON-1652 (it is taken), KON-1654 (too many keys).
     */
    public KeyRing add(String name, List<String> roles, String hash, @Nullable Instant expiresAt, Change change) {
        return add(name, roles, Map.of(), hash, expiresAt, change);
    }

    /** Adds a key with claims. */
    public KeyRing add(
            String name,
            List<String> roles,
            Map<String, List<String>> claims,
            String hash,
            @Nullable Instant expiresAt,
            Change change) {
        if (!NAME.matcher(name).matches() || name.equals("anonymous")) {
            throw new KontorException(
                    Code.INVALID_KEY,
                    "a key's name has 1 to 64 letters, digits, dots, - and _, begins with a letter or digit, and is not"
                            + " 'anonymous'; expected one such as billing-export");
        }
        var before = key(name);
        if (before != null && before.isActive(change.at())) {
            throw new KontorException(
                    Code.KEY_CONFLICT,
                    "there is a key '" + name + "' already; rotate it, revoke it, or choose another name");
        }
        var changes = before == null ? List.of(change) : before.changesWith(change);
        var key = new StoredKey(name, List.copyOf(roles), List.of(new Secret(hash, null)), expiresAt, changes, claims);
        return (before == null ? withRoom(change.at()) : this).with(key);
    }

    private KeyRing withRoom(Instant now) {
        if (keys.size() < MOST_KEYS) {
            return this;
        }
        var oldest = keys.stream()
                .filter(key -> !key.isActive(now))
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.TOO_MANY_KEYS,
                        "there are " + MOST_KEYS + " active keys, which is the limit; revoke one, or use JSON Web"
                                + " Tokens with roles"));
        return new KeyRing(
                closed, keys.stream().filter(key -> !key.equals(oldest)).toList(), sessions, issuers);
    }

    /** Gives a key a new secret. The current one works for the grace period; an earlier one ends now. */
    public KeyRing rotate(String name, String hash, Duration grace, Change change) {
        var key = required(name);
        if (!key.isActive(change.at())) {
            throw new KontorException(
                    Code.KEY_CONFLICT,
                    "the key '" + name + "' is " + key.state(change.at()) + "; add it again instead");
        }
        var fresh = new Secret(hash, null);
        var old = new Secret(key.secrets().getLast().hash(), change.at().plus(grace));
        return with(key.with(grace.isPositive() ? List.of(old, fresh) : List.of(fresh), change));
    }

    /** Revokes a key, or ends all sessions of a person. Refused with KON-1404 if the name matches neither. */
    public KeyRing revoke(String name, Change change) {
        var others = sessions.stream()
                .filter(session -> !Roles.isSame(session.name(), name))
                .toList();
        if (others.size() < sessions.size()) {
            return new KeyRing(closed, keys, others, issuers);
        }
        var key = required(name);
        return key.secrets().isEmpty() ? this : with(key.with(List.of(), change));
    }

    private StoredKey required(String name) {
        var key = key(name);
        if (key == null) {
            var known = Stream.concat(
                    keys.stream().map(StoredKey::name),
                    sessions.stream().map(Session::name).distinct());
            throw new KontorException(
                    Code.NOT_FOUND,
                    "there is no key '" + name + "'; "
                            + Nearest.hint(name, known.toList(), "./kontor keys list shows all"));
        }
        return key;
    }

    private KeyRing with(StoredKey key) {
        var others = keys.stream().filter(one -> !one.name().equals(key.name()));
        return new KeyRing(closed, Stream.concat(others, Stream.of(key)).toList(), sessions, issuers);
    }

    /** Returns a copy that is permanently closed. */
    public KeyRing close() {
        return new KeyRing(true, keys, sessions, issuers);
    }

    /** Adds a session. Drops expired sessions, and the oldest one if the person or the ring has too many. */
    public KeyRing signIn(Session session) {
        var live = new ArrayList<>(sessions);
        live.removeIf(one -> !one.expiresAt().isAfter(session.startedAt()));
        var own = live.stream().filter(one -> one.name().equals(session.name())).toList();
        if (own.size() >= MAX_SESSIONS_PER_PERSON) {
            live.remove(own.getFirst());
        } else if (live.size() >= MOST_SESSIONS) {
            live.removeFirst();
        }
        live.add(session);
        while (live.size() > 1
                && live.stream()
                                .mapToLong(one -> one.claims().toString().length())
                                .sum()
                        > MAX_CLAIM_CHARACTERS) {
            live.removeFirst();
        }
        return new KeyRing(closed, keys, List.copyOf(live), issuers);
    }

    /** Ends the session whose token has this hash. */
    public KeyRing signOut(String hash) {
        return new KeyRing(
                closed,
                keys,
                sessions.stream().filter(one -> !one.hash().equals(hash)).toList(),
                issuers);
    }
}

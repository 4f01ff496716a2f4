package kontor.ingress.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.KeyBodies.Changes;
import kontor.ingress.bodies.KeyBodies.Key;
import kontor.ingress.bodies.KeyBodies.KeyList;
import kontor.ingress.bodies.KeyBodies.Validity;
import kontor.ingress.bodies.OperationView;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Roles;
import kontor.kernel.access.StoredKey;
import kontor.kernel.access.StoredKey.Change;
import kontor.kernel.message.Wire;
import kontor.kernel.text.TimeText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Adds, lists, rotates and revokes keys, for {@code /keys} and for {@code kontor keys} on a store. Results are the
 * API's JSON.
 */
public final class KeyAdmin {
    private static final int MAX_ROLES = 100;
    private static final Duration MAX_GRACE = Duration.ofDays(30);

    /** Half of a store's maximum write, so that sessions and revocations always have room. */
    private static final int MAX_RING_BYTES = 1024 * 1024;

    private final Keys keys;
    private final Roles roles;
    private final Set<String> configured;

    /** Administers these keys; {@code configured} holds the names of the keys in the configuration. */
    public KeyAdmin(Keys keys, Roles roles, Set<String> configured) {
        this.keys = keys;
        this.roles = roles;
        this.configured = configured;
    }

    /** Creates a key. The result has its secret as {@code key}; the secret is never shown again. */
    public ObjectNode add(String name, List<String> wanted, @Nullable Instant expiresAt, @Nullable String by) {
        return add(name, wanted, Map.of(), expiresAt, by);
    }

    /** Creates a key with claims. */
    public ObjectNode add(
            String name,
            List<String> wanted,
            Map<String, List<String>> claims,
            @Nullable Instant expiresAt,
            @Nullable String by) {
        refuseConfigured(name);
        if (wanted.isEmpty() || wanted.size() > MAX_ROLES) {
            throw new KontorException(
                    Code.INVALID_ROLE,
                    "a key has 1 to " + MAX_ROLES + " roles, as reader or write:Customer.signup; this one has "
                            + wanted.size());
        }
        var change = new Change("add", by, keys.now());
        if (expiresAt != null && !expiresAt.isAfter(change.at())) {
            throw new KontorException(
                    Code.INVALID_KEY,
                    "the key would expire at " + TimeText.of(expiresAt) + "; expected a time in the future");
        }
        var given = wanted.stream().map(roles::require).distinct().toList();
        var administers = roles.permissions(given).contains(Permission.ADMINISTER);
        var secret = Keys.newSecret();
        var ring = keys.change(before -> {
            var next = bounded(before.add(name, given, claims, Keys.hash(secret), expiresAt, change));
            return administers ? next.close() : next;
        });
        return view(ring, name, secret);
    }

    private static KeyRing bounded(KeyRing ring) {
        if (Wire.write(new KeyRing(false, ring.keys(), List.of()), KeyRing.class).length > MAX_RING_BYTES) {
            throw new KontorException(
                    Code.TOO_MANY_KEYS,
                    "the keys and their roles would take more than 1 MiB; name long lists of permissions in http.roles");
        }
        return ring;
    }

    /** Gives a key a new secret; the old one works for the grace period. */
    public ObjectNode rotate(String name, Duration grace, @Nullable String by) {
        if (grace.isNegative() || grace.compareTo(MAX_GRACE) > 0) {
            throw new KontorException(
                    Code.INVALID_KEY, "the grace period is " + grace.toSeconds() + " s; expected 0 to 30 days");
        }
        refuseOnlyConfigured(name);
        var secret = Keys.newSecret();
        var change = new Change("rotate", by, keys.now());
        return view(keys.change(ring -> ring.rotate(name, Keys.hash(secret), grace, change)), name, secret);
    }

    /** Revokes a key, or signs a person out everywhere. */
    public ObjectNode revoke(String name, @Nullable String by) {
        var change = new Change("revoke", by, keys.now());
        if (keys.newest().sessions().stream().noneMatch(one -> one.name().equals(name))) {
            refuseOnlyConfigured(name);
        }
        var ring = keys.change(before -> before.revoke(name, change));
        return ring.key(name) == null
                ? Bodies.tree(Key.of(name, "person", "revoked", List.of(), null))
                : view(ring, name, null);
    }

    // A stored key whose name was configured later can still be revoked.
    private void refuseOnlyConfigured(String name) {
        if (keys.newest().key(name) == null) {
            refuseConfigured(name);
        }
    }

    private void refuseConfigured(String name) {
        if (configured.contains(name)) {
            throw new KontorException(
                    Code.KEY_CONFLICT,
                    "'" + name + "' is a key of the configuration; change it in KONTOR_HTTP_KEYS or http.keys-file, and"
                            + " restart");
        }
    }

    /** Lists all configured keys, stored keys and signed-in people, without secrets or hashes. */
    public ObjectNode list() {
        var ring = keys.newest();
        var items = new ArrayList<Key>();
        configured.stream()
                .sorted()
                .forEach(name -> items.add(Key.of(name, "configured", "active", List.of("admin"), null)));
        ring.keys().stream().sorted(Comparator.comparing(StoredKey::name)).forEach(key -> items.add(view(key, null)));
        var people = new TreeMap<String, KeyRing.Session>();
        ring.sessions().stream()
                .filter(session -> session.expiresAt().isAfter(keys.now()))
                .forEach(session -> people.put(session.name(), session));
        people.forEach((name, session) -> {
            var validity = new Validity(TimeText.of(session.startedAt()), TimeText.of(session.expiresAt()));
            items.add(Key.of(name, "person", "active", session.roles(), validity));
        });
        return Bodies.tree(new KeyList(items, null));
    }

    private ObjectNode view(KeyRing ring, String name, @Nullable String secret) {
        return Bodies.tree(view(Objects.requireNonNull(ring.key(name)), secret));
    }

    private Key view(StoredKey key, @Nullable String secret) {
        var now = keys.now();
        var grace = key.secrets().isEmpty() ? null : key.secrets().getFirst().until();
        var validity = new Validity(TimeText.of(key.changes().getFirst().at()), Bodies.time(key.expiresAt()));
        var operations = key.changes().stream().map(one -> OperationView.of(one.operation(), one.by(), one.at()));
        var changes =
                new Changes(grace == null || !grace.isAfter(now) ? null : TimeText.of(grace), operations.toList());
        return new Key(
                key.name(),
                "key",
                key.state(now),
                key.roles(),
                key.claims().isEmpty() ? null : key.claims(),
                validity,
                changes,
                secret,
                null,
                null);
    }
}

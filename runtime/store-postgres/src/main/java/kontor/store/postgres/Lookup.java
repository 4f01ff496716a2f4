package kontor.store.postgres;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rows of one kind that a batch knows. The first one that is missing is read together with all that are expected to be needed. */
final class Lookup<K, V> {
    private final Map<K, Optional<V>> known = new HashMap<>();
    private final Set<K> wanted = new HashSet<>();
    private final Loader<K, V> loader;

    /** Reads those of the rows that exist. */
    interface Loader<K, V> {
        Map<K, V> load(Set<K> keys) throws SQLException;
    }

    Lookup(Loader<K, V> loader) {
        this.loader = loader;
    }

    void want(K key) {
        wanted.add(key);
    }

    /** Takes a value for granted, unless something is known or assumed already, and returns whether it did. Null is no row. */
    boolean assume(K key, @Nullable V value) {
        return known.putIfAbsent(key, Optional.ofNullable(value)) == null;
    }

    void put(K key, @Nullable V value) {
        known.put(key, Optional.ofNullable(value));
    }

    @Nullable
    V get(K key) throws SQLException {
        if (!known.containsKey(key)) {
            wanted.add(key);
            wanted.removeAll(known.keySet());
            var found = loader.load(wanted);
            wanted.forEach(one -> put(one, found.get(one)));
            wanted.clear();
        }
        return Objects.requireNonNull(known.get(key)).orElse(null);
    }
}

package kontor.store.embedded.backup;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The sizes of the bases and log items that this process has sent or listed, so that a listing shows which were cut since. */
final class SentSizes {
    private final Map<String, Long> sizes = new ConcurrentHashMap<>();

    void sent(String name, long size) {
        sizes.put(name, size);
    }

    boolean isCut(String name, long size) {
        return size < sizes.computeIfAbsent(name, _ -> size);
    }

    void keepOnly(Set<String> names) {
        sizes.keySet().retainAll(names);
    }
}

package kontor.testkit.virtual;

import java.util.HashMap;
import java.util.Map;
import kontor.kernel.model.Model;
import org.jspecify.annotations.Nullable;

/** The code of earlier releases. As on a real node, each is adapted to the newest release once, and not for each attempt. */
final class RetainedModels {
    private final Map<String, Model> releases = new HashMap<>();
    private final Map<String, Model> adapted = new HashMap<>();
    private @Nullable Model adaptedTo;

    void put(String id, Model code) {
        releases.put(id, code);
        adapted.remove(id);
    }

    @Nullable
    Model beside(String id, Model newest) {
        if (!newest.equals(adaptedTo)) {
            adapted.clear();
            adaptedTo = newest;
        }
        var kept = releases.get(id);
        return kept == null ? null : adapted.computeIfAbsent(id, _ -> kept.beside(id, kept.lineage(), newest));
    }
}

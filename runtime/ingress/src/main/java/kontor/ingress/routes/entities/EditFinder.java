package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import kontor.kernel.Names;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistorySource;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Finds in an entity's history who wrote the values that a row would replace. It goes by field, because an import of other
 * columns must not hide an edit, and an edit of other fields is not undone.
 */
final class EditFinder {
    /** The start of the id of each message by which an import writes, in all releases. */
    static final String KEY_PREFIX = "import/";

    /** A value that is older than this many events counts as an edit, which loses nothing. */
    private static final int MAX_EVENTS = 10_000;

    private static final int FIRST_PAGE = 16;
    private static final int MAX_PAGE = 512;

    private final NounModel noun;
    private final EntityState now;
    private final List<Value> values = new ArrayList<>();

    /** A value that the row would replace. */
    private static final class Value {
        final List<String> path;
        final JsonNode stored;

        @Nullable
        EntityEvent writer;

        boolean isTraced;

        Value(List<String> path, JsonNode stored) {
            this.path = path;
            this.stored = stored;
        }

        // An event has a nested record as a whole, so a part's writer is the oldest of the last events that have its
        // value.
        void trace(EntityEvent event, JsonNode change) {
            var creates = event.kind() == EntityEvent.Kind.CREATED;
            if (isTraced || !(creates || change.has(path.getFirst()))) {
                return;
            }
            var given = change;
            for (var name : path) {
                given = given.path(name);
            }
            var hasValue = isSame(given, stored);
            writer = hasValue || writer == null ? event : writer;
            isTraced = creates || path.size() == 1 || !hasValue;
        }

        boolean isEdited() {
            return !isTraced || writer == null || !isImport(writer);
        }

        // Whether an import has written before does not matter: one that finds a row unchanged leaves no event.
        boolean isOriginal() {
            return isTraced && writer != null && writer.version() == 1;
        }
    }

    private EditFinder(NounModel noun, EntityState now) {
        this.noun = noun;
        this.now = now;
    }

    /** Returns what writing these fields would undo, or null if imports have written all that it replaces. */
    static @Nullable Edit find(HistorySource store, NounModel noun, String id, EntityState now, ObjectNode wanted) {
        var state = now.state();
        if (state == null) {
            return null;
        }
        var finder = new EditFinder(noun, now);
        if (now.deleted()) {
            return new Edit(Edit.Kind.DELETED, List.of(), finder.lastWritten().toString());
        }
        finder.collect(List.of(), noun.shape(), state, wanted);
        return finder.read(store, id);
    }

    /** A rule that listens to everything has the import's message as its cause, too. */
    static boolean isImport(EntityEvent event) {
        var cause = event.cause();
        return cause != null
                && Names.WRITE_RULE.equals(cause.rule())
                && cause.event() instanceof String key
                && key.startsWith(KEY_PREFIX)
                && key.indexOf('/', KEY_PREFIX.length()) > 0;
    }

    private void collect(List<String> above, Shape.Struct shape, JsonNode stored, JsonNode wanted) {
        for (var field : shape.fields()) {
            var path = new ArrayList<>(above);
            path.add(field.name());
            var before = stored.path(field.name());
            var after = wanted.path(field.name());
            if (field.shape() instanceof Shape.Struct nested && before.isObject() && !after.isMissingNode()) {
                collect(path, nested, before, after);
            } else if ((!above.isEmpty() || !after.isMissingNode()) && !isSame(before, after)) {
                values.add(new Value(path, before));
            }
        }
    }

    private static boolean isSame(JsonNode one, JsonNode other) {
        var isAbsent = one.isMissingNode() || one.isNull();
        return isAbsent ? other.isMissingNode() || other.isNull() : RowMerge.same(one, other);
    }

    private @Nullable Edit read(HistorySource store, String id) {
        long last = now.version();
        int size = FIRST_PAGE;
        while (last > 0 && !isDecided() && now.version() - last < MAX_EVENTS) {
            long after = Math.max(0, last - size);
            for (var event : Futures.await(store.history(noun.name(), id, after, (int) (last - after)))
                    .reversed()) {
                if (event.version() <= last) {
                    see(event);
                }
            }
            last = after;
            size = Math.min(MAX_PAGE, size * 4);
        }
        return edit();
    }

    private void see(EntityEvent event) {
        // A migration derives its value from others, and nobody has chosen it.
        if (!event.isFill()) {
            var change = Translation.members(noun.shape(), event.change());
            values.forEach(value -> value.trace(event, change));
        }
    }

    private boolean isDecided() {
        return values.stream().allMatch(value -> value.isTraced);
    }

    private @Nullable Edit edit() {
        var fields = new TreeSet<String>();
        Instant newest = null;
        for (var value : values) {
            if (value.isEdited()) {
                fields.add(String.join(".", value.path));
                var time = value.writer == null ? lastWritten() : value.writer.time();
                newest = newest == null || time.isAfter(newest) ? time : newest;
            }
        }
        var isOwn = values.stream().filter(Value::isEdited).allMatch(Value::isOriginal);
        return newest == null
                ? null
                : new Edit(isOwn ? Edit.Kind.CREATED : Edit.Kind.CHANGED, List.copyOf(fields), newest.toString());
    }

    private Instant lastWritten() {
        return Objects.requireNonNull(now.updatedAt());
    }
}

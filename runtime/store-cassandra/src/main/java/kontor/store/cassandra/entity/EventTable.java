package kontor.store.cassandra.entity;

import com.datastax.oss.driver.api.core.cql.Row;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.store.cassandra.log.CqlChange;
import org.jspecify.annotations.Nullable;

/** The events of entities, in {@code k_event}. A partition holds {@link #PART} versions, which bounds its size. */
public final class EventTable {
    /** The number of versions in a partition. */
    public static final int PART = 1_000;

    /** The partition with a copy of the event of a purge, from which a reader learns where the history begins. */
    public static final int PURGE_PART = -1;

    static final String TABLE = "k_event";
    public static final String SELECT =
            "SELECT version, time, kind, change, cause, run, step, request, hash FROM k_event WHERE noun = ? AND id = ?"
                    + " AND part = ?";

    private EventTable() {}

    /** Returns the partition of an entity's history that holds a version. */
    public static int part(long version) {
        return (int) ((version - 1) / PART);
    }

    static List<CqlChange> deleteUpTo(String noun, String id, long version) {
        return IntStream.rangeClosed(PURGE_PART, part(version))
                .mapToObj(part -> CqlChange.delete(
                        TABLE,
                        List.of(CqlChange.cell("noun", noun), CqlChange.cell("id", id), CqlChange.cell("part", part))))
                .toList();
    }

    static CqlChange insert(String noun, String id, EntityEvent event) {
        return insert(noun, id, part(event.version()), event);
    }

    static CqlChange insert(String noun, String id, int part, EntityEvent event) {
        var cause = event.cause();
        return CqlChange.insert(
                TABLE,
                List.of(
                        CqlChange.cell("noun", noun),
                        CqlChange.cell("id", id),
                        CqlChange.cell("part", part),
                        CqlChange.cell("version", event.version())),
                List.of(
                        CqlChange.cell("time", event.time().toString()),
                        CqlChange.cell("kind", event.kind().word()),
                        CqlChange.cell("change", Json.text(event.change())),
                        CqlChange.cell("cause", cause == null ? null : text(cause)),
                        CqlChange.cell("run", event.key().run()),
                        CqlChange.cell("step", event.key().step()),
                        CqlChange.cell("request", event.key().hash()),
                        CqlChange.cell("hash", event.hash())));
    }

    private static String text(Cause cause) {
        return new String(Wire.write(cause, Cause.class), StandardCharsets.UTF_8);
    }

    private static @Nullable Cause cause(@Nullable String text) {
        return text == null ? null : Wire.read(text.getBytes(StandardCharsets.UTF_8), Cause.class);
    }

    public static EntityEvent event(Row row) {
        return new EntityEvent(
                row.getLong(0),
                Instant.parse(row.getString(1)),
                EntityEvent.Kind.valueOf(row.getString(2).toUpperCase(Locale.ROOT)),
                (ObjectNode) Json.parseOwn(row.getString(3)),
                cause(row.getString(4)),
                new StepKey(row.getString(5), row.getInt(6), row.getString(7)),
                row.getString(8));
    }
}

package kontor.kernel.entity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** What takes the place of a purged entity and its history; see docs/internals/purging.md. Its event is a deletion that names one of these. */
@ApiStatus.Internal
public enum Tombstone {
    /** It refuses the runs that began before it, because it no longer knows which of their steps have taken effect. */
    BARRING,
    /** It only keeps the version, which is part of the ids of the entity's messages. */
    PLAIN,
    /** Nothing remains, not even this event. */
    NONE;

    private static final String MEMBER = "$purged";

    /** Returns what an event leaves; null if it is no purge. */
    public static @Nullable Tombstone of(EntityEvent event) {
        return event.kind() == EntityEvent.Kind.DELETED && event.change().has(MEMBER)
                ? valueOf(event.change().path(MEMBER).asText())
                : null;
    }

    /** Whether an entity is purged. No other was created at the epoch and is deleted. */
    public static boolean is(EntityState entity) {
        return entity.deleted() && Instant.EPOCH.equals(entity.createdAt());
    }

    /** Whether an event is the next of a history that has been read up to a version. A purge leaves a gap before it. */
    public static boolean follows(long version, EntityEvent event) {
        return event.version() == version + 1 || (event.version() > version && of(event) != null);
    }

    ObjectNode change(String id) {
        return Json.object().put("id", id).put(MEMBER, name());
    }
}

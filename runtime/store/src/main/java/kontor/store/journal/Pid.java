package kontor.store.journal;

import kontor.store.journal.JournalStore.EntityId;

/**
 * A parsed persistence id: {@code entity|Account|ada@example.com}, {@code front|17}, or anything else. Only the first separators count;
 * an entity's id may contain more.
 */
public sealed interface Pid {
    /** An entity. */
    record Entity(String noun, String id) implements Pid {}

    /** A shard. */
    record Front(int shard) implements Pid {}

    /** Any other persistent actor. */
    record Plain(String name) implements Pid {}

    /** Parses a persistence id. */
    static Pid parse(String text) {
        if (text.startsWith("entity|")) {
            int end = text.indexOf('|', "entity|".length());
            if (end > 0) {
                return new Entity(text.substring("entity|".length(), end), text.substring(end + 1));
            }
        }
        if (text.matches("front\\|\\d{1,9}")) {
            return new Front(Integer.parseInt(text.substring("front|".length())));
        }
        return new Plain(text);
    }

    /** Parses the persistence id of an entity, and refuses any other. */
    static Entity parseEntity(String text) {
        if (parse(text) instanceof Entity entity) {
            return entity;
        }
        throw new IllegalArgumentException("'" + text + "' is not of the form entity|Noun|id");
    }

    /** Returns the persistence id of an entity. */
    static String entity(String noun, String id) {
        return "entity|" + noun + "|" + id;
    }

    /** Returns the persistence id of an entity. */
    static String of(EntityId entity) {
        return entity(entity.noun(), entity.id());
    }

    /** Returns the persistence id of a shard. */
    static String front(int shard) {
        return "front|" + shard;
    }
}

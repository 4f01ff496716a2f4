package kontor.kernel.archive;

import java.util.List;

/**
 * A place in the walk of one store, before which all items were passed on.
 *
 * @param number the last position of a message, or the number of shards that are done
 * @param names the last journal's name, entity's noun and id, or claim's noun, field and value; empty at the start of a part
 */
public record Bookmark(Part part, long number, List<String> names) {
    public static final Bookmark START = at(Part.JOURNAL);

    /** The parts of a walk, in order. Their names are stored. */
    public enum Part {
        JOURNAL,
        SNAPSHOTS,
        MESSAGES,
        SLOTS,
        ENTITIES,
        CLAIMS,
        END
    }

    /** Returns the start of a part. */
    public static Bookmark at(Part part) {
        return new Bookmark(part, 0, List.of());
    }

    /** Whether a part has items after this place. */
    public boolean precedesEndOf(Part other) {
        return part.compareTo(other) <= 0;
    }

    /** Returns the place at which the walk of a part begins. */
    public Bookmark in(Part other) {
        return part == other ? this : at(other);
    }
}

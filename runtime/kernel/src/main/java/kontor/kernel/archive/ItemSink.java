package kontor.kernel.archive;

/** Takes the items of a walk, in the order in which they are put. */
@FunctionalInterface
public interface ItemSink {
    void add(Item item);

    /** Says that a walk from this place would pass on exactly the items that are still to come, and the tables. */
    default void reached(Bookmark place) {}
}

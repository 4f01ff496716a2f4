package kontor.node.move;

/**
 * The parts that a store consists of, in the order in which they are copied. Every backup, restore and move hands {@link CopiedParts} a
 * switch over them without a default branch, so a new part does not compile until each has decided what becomes of it.
 */
public enum StorePart {
    /** Entities, runs, messages and the journal: all that the store's own database holds. */
    ROWS,
    /** The persons' keys, in a folder or a database. */
    KEYS,
    /** The content of the stored files. The keys tell which of them are forgotten. */
    FILES,
    /** The embedded databases of {@code api.sqlOrEmbedded}. */
    DATABASES
}

package kontor.node.cost;

import java.util.Locale;

/** Something that a request takes from a store. */
enum Cost {
    /** The writes that the node hands to its store: a shard's record, or those of a transaction's shards together. */
    RECORDS(0.75),
    /** Synced entries of the embedded store's log, or the transactions in which PostgreSQL takes such writes. */
    COMMITS(0.75),
    STATEMENTS(0.75),
    /** How often the node waits for an answer of PostgreSQL. */
    TRIPS(0.75),
    /** The rows and index entries that stay stored. */
    BYTES(0.9);

    /** The share of its budget below which a count is a gain that the budget must keep. */
    final double floor;

    Cost(double floor) {
        this.floor = floor;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package kontor.node.growth;

/** The operations whose work grows with the store. They are the rows of the table in docs/limits.md. */
enum MustGrow {
    MATCHING(
            "All",
            "Counts, sums, downloads, jobs, `each` and semantic searches",
            "They read every row that matches their condition."),
    PURGES("All", "A purge, and a retention period", "They look at each id for deleted entities, which have no index."),
    NO_INDEX("All", "A condition or an order that no index covers", "The store has to look at each row."),
    WHOLE("All", "`/verify`, and an entity's `/replay`", "They check every event."),
    NOUNS("Embedded, PostgreSQL", "`/db`", "It counts the rows of every noun."),
    FORECAST(
            "All",
            "`/forecast`, and `/related` with `delayed=true`",
            "They read all open runs or delayed messages, because any of them may affect the result."),
    RUN_FILTERS(
            "All",
            "`/runs` by `release`, `error`, `own` or period, or by `rule` for completed runs",
            "The runs are filtered, because an index would slow down every run."),
    OPEN_RUNS("PostgreSQL", "`/rules` and `/inventory`", "They count the open runs of each rule in an index."),
    RUN_COUNTS("All", "`/runs/states`", "It counts up to 10,000 runs in each state."),
    LATEST_MAILS("All", "`/related`, once any field is personal", "It searches up to 200 deliveries for an address."),
    WAITS("All", "Starting a node", "It searches again for each open wait."),
    SINCE("Embedded", "`/events` with `since`", "It may pass up to 4,096 older messages."),
    SORTS(
            "Cassandra",
            "Sorted lists",
            "Its indexes have no order, so the node sorts all matching rows, unless the list is sorted by `createdAt`."),
    FEWER_INDEXES(
            "Cassandra", "A condition on `updatedAt`, or on a field that is only `@Unique`", "They have no index."),
    SUBJECTS("Cassandra", "Runs and messages by subject, and the wait of an old run", "Subjects have no index."),
    RUN_LISTS(
            "Cassandra",
            "`/runs` and `/runs/states` by `rule` alone, and lists of running or open runs",
            "They filter a longer list.");

    private final String stores;
    private final String operations;
    private final String reason;

    MustGrow(String stores, String operations, String reason) {
        this.stores = stores;
        this.operations = operations;
        this.reason = reason;
    }

    boolean appliesTo(String store) {
        return stores.equals("All") || stores.contains(store);
    }

    String row() {
        return "| " + operations + " | " + stores + " | " + reason + " |";
    }
}

package kontor.store.spi;

import java.util.stream.Stream;

/** The names under which a node keeps its own documents in a store's journal. They are stored, and reserved for the node. */
public enum JournalName {
    ABANDONED("kontor|abandoned"),
    ABANDONED_ITEMS("kontor|abandoned-items"),
    DATABASES("kontor|databases"),
    IDENTITY("kontor|identity"),
    INVOICE_NUMBERS("kontor|invoice-numbers"),
    JAR("kontor|jar"),
    JOBS("kontor|jobs"),
    KEYS("kontor|keys"),
    LINK_SECRET("kontor|link-secret"),
    LOGGED_TYPES("kontor|logged-types"),
    MESSAGE_KEYS("kontor|message-keys"),
    PAUSE("kontor|pause"),
    PERSONAL("personal"),
    POSITIONS("kontor|positions"),
    PRUNED("kontor|pruned"),
    RELEASE("kontor|release"),
    RELEASES("kontor|releases"),
    RETENTION("kontor|retention"),
    RULE_PAUSES("kontor|rule-pauses"),
    SECRET_RESULTS_KEY("kontor|secret-key"),
    STORAGE_OWNER("kontor|owner"),
    SUBSCRIPTION("kontor|subscription"),
    SUBSCRIPTION_NAMES("kontor|subscription-names"),
    SUBSCRIPTIONS("kontor|subscriptions"),
    SURROUNDINGS("kontor|surroundings"),
    TIMELINE("kontor|timeline"),
    UPLOADS("kontor|uploads"),

    // These are many, so they are not under kontor|: a cluster's backup reads each of those names while it holds the
    // writes.
    FILE("kontor-file"),
    FILE_SWEEP("kontor-file|sweep"),
    FILE_OWNER("kontor-owner"),
    JOB_RUNS("kontor-job"),
    REFUSED("kontor-refused"),
    SECRET_RESULTS("kontor-secret"),
    VECTOR("vector"),

    BACKUP_BOARD("kontor|cut", Scope.STORE),
    DATABASE_PAGES("kontor|sql-pages", Scope.STORE),
    HISTORY("kontor|history", Scope.STORE),
    MOVE("kontor|move", Scope.STORE),
    NODES("kontor|nodes", Scope.STORE),
    SEARCHED("kontor|searched", Scope.STORE);

    /** What a document is about. */
    private enum Scope {
        /** A move and a backup carry it. */
        DATA,
        /** It stays with its store. */
        STORE
    }

    private final String text;
    private final Scope scope;

    JournalName(String text) {
        this(text, Scope.DATA);
    }

    JournalName(String text, Scope scope) {
        this.text = text;
        this.scope = scope;
    }

    public String text() {
        return text;
    }

    /** Returns the name of one of many documents of this kind. */
    public String of(String key) {
        return text + "|" + key;
    }

    /** Whether a name is the node's. All names with the same first part as one of these are, so that a later release can add some. */
    public static boolean isReserved(String name) {
        return Stream.of(values()).anyMatch(one -> one.reserves(name));
    }

    private boolean reserves(String name) {
        var path = of("");
        return this == PERSONAL ? name.equals(text) : name.startsWith(path.substring(0, path.indexOf('|') + 1));
    }

    /** Whether a move or a backup carries what is stored under a name. */
    public static boolean isCarried(String name) {
        return Stream.of(values()).noneMatch(one -> one.scope == Scope.STORE && name.startsWith(one.text));
    }
}

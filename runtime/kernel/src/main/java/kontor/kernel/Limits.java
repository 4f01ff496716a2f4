package kontor.kernel;

import java.time.Duration;

/**
 * All size limits, in bytes of JSON in UTF-8. Each is checked before the effect, and is the same on all stores. The
 * limits nest: the largest thing that a run can produce fits in one write to the store and in one network frame.
 */
public final class Limits {
    private static final int KIB = 1024;

    /** The data of a message. */
    public static final int MESSAGE = 256 * KIB;

    /** The state of an entity. */
    public static final int ENTITY = 1024 * KIB;

    /** The request of a step, the result of a step, and the answer of a rule. */
    public static final int VALUE = 1536 * KIB;

    /** The detail of an error; a longer one is truncated. */
    public static final int DETAIL = 48 * KIB;

    /** The stack trace of an error. Together they stay within {@link #DETAIL}. */
    public static final int STACK_TRACE = 16 * KIB;

    /** The unrecorded steps of a run: above this size they are recorded before the next step begins. */
    public static final int PROGRESS = 256 * KIB;

    /** A shard's record: above this size the next decision starts another record. */
    public static final int RECORD = 512 * KIB;

    /** One write of the store: more than a record, unrecorded steps and two values together. */
    public static final int WRITE = 4096 * KIB;

    /**
     * The messages that are sent to another node together. A frame ({@code maximum-frame-size}) holds twice as much.
     */
    public static final int FRAME_BATCH = 1024 * KIB;

    /** The parent's message and steps in a page of an {@code each}: above this size the page only names its parent. */
    public static final int EACH_PARENT = 4 * KIB;

    /** The number of items of one {@code all} or {@code first}: as many as a list of entities has. */
    public static final int BRANCHES = 10_000;

    /** The pages of one {@code each} whose rows have not all ended. Their numbers are one row, and their cancellation is one write. */
    public static final int OPEN_PAGES = 5_000;

    /** The number of entities of one transaction. */
    public static final int TRANSACTION = 500;

    /** The number of rows that {@code list} returns. */
    public static final int ROWS = 10_000;

    /** The length of a chain of sends in which each causes the next without a pause. */
    public static final int CHAIN = 64;

    /** The shortest delay or sleep after which a chain of sends is counted from the start. */
    public static final Duration CHAIN_PAUSE = Duration.ofSeconds(1);

    /** The results of one {@code all} together. Each is written on its own, but their run reads them all. */
    public static final int BRANCH_RESULTS = 32 * 1024 * KIB;

    /** The messages of one run of a rule with {@code batch}: above this size the batch ends early. */
    public static final int BATCH = 1024 * KIB;

    /** A page of a list. */
    public static final int PAGE = 2048 * KIB;

    private Limits() {}

    /** Returns the wording with which a refusal names a limit. */
    public static String exceeded(String what, long bytes, int limit) {
        return what + " has " + bytes + " bytes; at most " + limit + " are taken";
    }
}

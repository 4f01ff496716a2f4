package kontor.kernel;

/**
 * Every limit on size, in bytes of JSON in UTF-8. Each is checked before the effect, and is the same on all stores. They nest: the
 * largest thing that a run can make fits a write of the store and a frame of the network.
 */
public final class Limits {
    private static final int KIB = 1024;

    /** The data of a message. */
    public static final int MESSAGE = 256 * KIB;

    /** The state of an entity. */
    public static final int ENTITY = 1024 * KIB;

    /** The request of a step, the answer of a step, and the answer of a rule. */
    public static final int VALUE = 1536 * KIB;

    /** The detail of an error; a longer one is cut. */
    public static final int DETAIL = 48 * KIB;

    /** The unrecorded steps of a run: past this they are recorded before the next step begins. */
    public static final int PROGRESS = 256 * KIB;

    /** A shard's record: past this the next decision begins another record. */
    public static final int RECORD = 512 * KIB;

    /** One write of the store: more than a record, unrecorded steps and two values together. */
    public static final int WRITE = 4096 * KIB;

    /** The messages that go to another node together. A frame ({@code maximum-frame-size}) holds twice as much. */
    public static final int FRAME_BATCH = 1024 * KIB;

    /** The parent's message and steps in a page of an {@code each}: past this the page only names its parent. */
    public static final int EACH_PARENT = 4 * KIB;

    /** The messages of one run of a rule with {@code batch}: with more, the batch ends early. */
    public static final int BATCH = 1024 * KIB;

    /** A page of a list. */
    public static final int PAGE = 2048 * KIB;

    private Limits() {}

    /** The words with which a refusal names a limit. */
    public static String exceeded(String what, long bytes, int limit) {
        return what + " has " + bytes + " bytes; at most " + limit + " are taken";
    }
}

package kontor.kernel.rows;

import kontor.sdk.KontorException;

/** The errors for conflicting writes, so that every store uses the same words. */
public class WriteConflicts {
    /** The code of all these errors. */
    public static final String CODE = "KON-3009";

    protected WriteConflicts() {}

    /** The entity is at another version. */
    public static KontorException version(String noun, String id, long kept, long written) {
        return new KontorException(
                CODE,
                noun + " '" + id + "' is at version " + kept + " in the store; version " + written
                        + " cannot follow. Read the entity again");
    }

    /** The shard is at another record. */
    public static KontorException sequence(int shard, long kept, long written) {
        return new KontorException(
                CODE,
                "shard " + shard + " is at record " + kept + " in the store; record " + written
                        + " cannot follow. Recover the shard again");
    }

    /** The record is of an earlier epoch than its shard. */
    public static KontorException epoch(int shard, long kept, long written) {
        return new KontorException(
                CODE,
                "shard " + shard + " belongs to epoch " + kept + "; a record of epoch " + written + " comes too late");
    }

    /** The message is already stored. */
    public static KontorException identity(String source, String id) {
        return new KontorException(
                CODE, "a message '" + id + "' from '" + source + "' is in the store already; read it to compare");
    }

    /** The write refers to something that is not stored. */
    public static KontorException unknown(String what, String id) {
        return new KontorException(CODE, "there is no " + what + " '" + id + "' in the store for this write to change");
    }

    /** The run is already stored. */
    public static KontorException run(String id) {
        return new KontorException(CODE, "a run '" + id + "' is in the store already; read it to compare");
    }

    /** The message is not pending. */
    public static KontorException dispatched(String source, String id) {
        return new KontorException(
                CODE, "the message '" + id + "' from '" + source + "' waits for no runs; recover the shard again");
    }
}

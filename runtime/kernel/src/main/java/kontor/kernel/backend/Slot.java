package kontor.kernel.backend;

import kontor.kernel.flow.FlowRow;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.Outgoing;

/**
 * One of a shard's small rows: everything but its messages, runs and entities. A backend can keep all of them in one table, by shard, kind
 * and name ({@link SlotAccess}), as the JSON of {@link kontor.kernel.message.Wire}.
 */
public sealed interface Slot {
    /** The shard's last record, and the epoch that wrote it. */
    record Head(long sequence, long epoch) implements Slot {}

    /**
     * The traffic with another shard.
     *
     * @param peer that shard
     * @param taken the watermark of its envelopes, or 0
     * @param sent the last envelope for it that was delivered, or a later one that was posted; or 0
     */
    record Lane(int peer, long taken, long sent) implements Slot {}

    /** An envelope that is not delivered. */
    record Posted(Outgoing envelope) implements Slot {}

    /** A message to be sent later. */
    record Delayed(DelayedMessage delayed) implements Slot {}

    /** A wait for a message. */
    record Wait(Waiting waiting) implements Slot {}

    /** An open {@code each}. */
    record Each(OpenEach each) implements Slot {}

    /** A row of flow control. */
    record Flow(FlowRow row) implements Slot {}

    /** A rule's schedule. */
    record Schedule(String rule, StoredSchedule schedule) implements Slot {}
}

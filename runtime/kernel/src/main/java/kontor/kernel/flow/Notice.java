package kontor.kernel.flow;

/**
 * A signal that has arrived, and waits for its run to be read.
 *
 * @param number rises with each notice of the shard
 */
public record Notice(long number, GateSignal.InBatch signal) implements FlowRow {
    @Override
    public String name() {
        return "notice " + number;
    }
}

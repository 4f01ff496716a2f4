package kontor.kernel.flow;

/**
 * The run that a debounced run has taken the place of. It knows its own predecessor in turn, so the runs of a burst form
 * a chain, and each step of it costs a constant number of rows.
 */
public record Superseded(GateId gate, String run, int shard) {}

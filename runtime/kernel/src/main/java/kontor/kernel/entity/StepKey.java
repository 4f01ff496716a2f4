package kontor.kernel.entity;

/**
 * The key by which a step on an entity takes effect exactly once.
 *
 * @param run the run
 * @param step the step's index
 * @param hash the hash of the request
 */
public record StepKey(String run, int step, String hash) {}

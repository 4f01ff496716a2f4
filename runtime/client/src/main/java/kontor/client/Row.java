package kontor.client;

import java.time.Instant;

/**
 * An entity with what the node knows about it.
 *
 * @param state the business's record
 * @param version the number of its writes
 * @param createdAt the time of the first
 * @param updatedAt the time of the last
 */
public record Row<E>(E state, long version, Instant createdAt, Instant updatedAt) {}

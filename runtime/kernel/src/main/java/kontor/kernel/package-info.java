/**
 * The pure core: no actors, clock, randomness, threads or I/O, with time and randomness passed in as arguments. Begin
 * with {@link kontor.kernel.shard.ShardMachine}.
 */
@NullMarked
package kontor.kernel;

import org.jspecify.annotations.NullMarked;

/**
 * The pure core: no actors, clock, randomness, threads or I/O, with time and randomness passed in as arguments. Begin
 * with {@link kontor.kernel.shard.ShardMachine} for the protocol alone.
 *
 * <p>For the whole, read the packages in this order. Each uses only those before it; {@code ReadingOrderTest} reads this list, and names
 * the exceptions: nearly all are released types, which keep their packages.
 *
 * <ol>
 *   <li>Helpers: {@link kontor.kernel.text}, {@link kontor.kernel.schedule}, {@link kontor.kernel.rate}.
 *   <li>A business and its messages: {@link kontor.kernel.model}, {@link kontor.kernel.message}.
 *   <li>The surroundings of its code: {@link kontor.kernel.guard}, {@link kontor.kernel.provision},
 *       {@link kontor.kernel.sql}, {@link kontor.kernel.file}.
 *   <li>Single mechanisms: {@link kontor.kernel.flow}, {@link kontor.kernel.entity}, {@link kontor.kernel.where},
 *       {@link kontor.kernel.personal}, {@link kontor.kernel.webhook}.
 *   <li>The outside world: {@link kontor.kernel.port}, and the rules that call it, {@link kontor.kernel.builtin}.
 *   <li>The protocol: {@link kontor.kernel.run}, {@link kontor.kernel.shard}.
 *   <li>Operations on many runs: {@link kontor.kernel.job}.
 *   <li>The shared half of all stores: {@link kontor.kernel.rows}, {@link kontor.kernel.backend}, {@link kontor.kernel.purge},
 *       {@link kontor.kernel.archive}.
 *   <li>Checks of a business and its callers: {@link kontor.kernel.policy}, {@link kontor.kernel.lint},
 *       {@link kontor.kernel.release}, {@link kontor.kernel.access}.
 * </ol>
 */
@PublicApi
@NullMarked
package kontor.kernel;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/**
 * The parts that Kontor's own simulations share: seeded faults, and bugs that are planted to test a simulation. Begin with
 * {@link Dice}.
 */
@PublicApi
@NullMarked
package kontor.testkit.simulation;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/**
 * The parts that Kontor's own simulations share: seeded faults, and bugs that are planted to test a simulation. Begin with
 * {@link Dice}.
 */
@NullMarked
package kontor.testkit.simulation;

import org.jspecify.annotations.NullMarked;

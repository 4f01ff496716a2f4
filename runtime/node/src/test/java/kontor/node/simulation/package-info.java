/**
 * Simulates businesses that a seed draws, where features meet: the kernel in virtual time, over the real store with its
 * encryption and the real connector of webhooks. {@link kontor.node.simulation.History} plays a seed, and
 * {@link kontor.node.simulation.Promise} lists what must hold afterwards.
 */
@NullMarked
package kontor.node.simulation;

import org.jspecify.annotations.NullMarked;

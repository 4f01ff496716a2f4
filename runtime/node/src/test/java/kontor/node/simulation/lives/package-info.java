/**
 * Simulates runs that last for years while messages are pruned and their code is edited. A seed draws a
 * {@link kontor.node.simulation.lives.Plot}, whose releases are compiled and deployed as on a node, and
 * {@link kontor.node.simulation.lives.Oracles} compares several performances of it.
 */
@NullMarked
package kontor.node.simulation.lives;

import org.jspecify.annotations.NullMarked;

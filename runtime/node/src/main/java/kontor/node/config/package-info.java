/**
 * Turns the configuration file and the environment into a node's settings, with one small class per section. Begin with
 * {@link kontor.node.config.NodeConfig}.
 */
@NullMarked
package kontor.node.config;

import org.jspecify.annotations.NullMarked;

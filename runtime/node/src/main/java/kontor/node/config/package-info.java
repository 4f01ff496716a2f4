/**
 * Turns the configuration file and the environment into a node's settings, with one small class per section. Begin with
 * {@code kontor-defaults.conf}, which declares the keys, and {@link kontor.node.config.NodeConfig}.
 */
@NullMarked
package kontor.node.config;

import org.jspecify.annotations.NullMarked;

/**
 * Turns the configuration file and the environment into a node's settings, with one small class per section. Begin with
 * {@code kontor-defaults.conf}, which declares the keys, and {@link kontor.node.config.NodeConfig}.
 */
@PublicApi
@NullMarked
package kontor.node.config;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

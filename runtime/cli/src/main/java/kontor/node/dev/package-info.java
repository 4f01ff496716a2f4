/**
 * Local development: {@code kontor new} writes a project ({@link kontor.node.dev.Template}), and {@code kontor dev}
 * runs it and reloads it after each edit. Begin with {@link kontor.node.dev.DevSession}.
 */
@PublicApi
@NullMarked
package kontor.node.dev;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

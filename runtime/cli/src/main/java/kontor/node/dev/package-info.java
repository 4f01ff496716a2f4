/**
 * Local development: {@code kontor new} writes a project ({@link kontor.node.dev.Template}), and {@code kontor dev}
 * runs it and reloads it after each edit. Begin with {@link kontor.node.dev.DevSession}.
 */
@NullMarked
package kontor.node.dev;

import org.jspecify.annotations.NullMarked;

/**
 * Internal: moves a store into another, fills a store from items, and keeps nodes away from both meanwhile. Begin with
 * {@link kontor.node.move.Move}, and see docs/internals/archive.md. {@link kontor.node.move.StorePart} lists what every copy of a store takes
 * along, also a backup.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.move;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

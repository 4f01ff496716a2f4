/**
 * Gives the backup destination, the file storage and the key storage one owner each, so that a copy of a store cannot damage its
 * original. Begin with {@link kontor.node.ownership.StorageOwnership}; docs/internals/ownership.md describes the protocol. Internal.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.ownership;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

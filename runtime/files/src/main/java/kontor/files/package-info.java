/** Local files: their permissions, durability and atomic replacement. Begin with {@link kontor.files.PrivateFiles}. */
@ApiStatus.Internal
@NullMarked
package kontor.files;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

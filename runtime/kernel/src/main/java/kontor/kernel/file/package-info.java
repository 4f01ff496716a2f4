/**
 * Files as the kernel sees them: their port, their ids within JSON, and the rules for their names and types. Internal. Begin with
 * {@link kontor.kernel.file.FileStore}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.file;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

/**
 * Moves the rows of {@code kontor import} and {@code kontor export} to and from a node; {@code kontor.node.transfer} reads and
 * writes their files. Begin with {@link kontor.node.cli.transfer.ImportUploader}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.cli.transfer;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

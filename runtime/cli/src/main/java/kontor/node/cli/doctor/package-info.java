/**
 * The checks of {@code kontor doctor}: the machine, the settings, the keys and the store. Begin with
 * {@link kontor.node.cli.doctor.Doctor}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.cli.doctor;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

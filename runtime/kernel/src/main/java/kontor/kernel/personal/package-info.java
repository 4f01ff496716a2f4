/** Determines which values are personal, and whose they are. Begin with {@link kontor.kernel.personal.PersonalData}. */
@NullMarked
package kontor.kernel.personal;

import org.jspecify.annotations.NullMarked;

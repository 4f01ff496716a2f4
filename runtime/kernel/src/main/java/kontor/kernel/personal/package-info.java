/** Determines which values are personal, and whose they are. Begin with {@link kontor.kernel.personal.PersonalData}. */
@PublicApi
@NullMarked
package kontor.kernel.personal;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/**
 * Encrypts personal data on its way into any store, and manages the keys. Begin with {@link PersonalStore}.
 */
@PublicApi
@NullMarked
package kontor.store.personal;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

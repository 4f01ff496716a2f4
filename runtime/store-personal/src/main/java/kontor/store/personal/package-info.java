/**
 * Encrypts personal data on its way into any store, and manages the keys. Begin with {@link PersonalStore}.
 */
@NullMarked
package kontor.store.personal;

import org.jspecify.annotations.NullMarked;

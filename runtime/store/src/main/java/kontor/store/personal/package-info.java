/** Encrypts personal data on its way into either store, and keeps the keys. Begin with {@link kontor.store.personal.PersonalStore}. */
@NullMarked
package kontor.store.personal;

import org.jspecify.annotations.NullMarked;

/** Internal: the places that hold backups, a folder or S3-compatible storage. Begin with {@link kontor.store.place.Places}. */
@NullMarked
package kontor.store.place;

import org.jspecify.annotations.NullMarked;

/** Internal: the handling of files that the embedded store and the folder of keys share. */
@NullMarked
package kontor.store.files;

import org.jspecify.annotations.NullMarked;

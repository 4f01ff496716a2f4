/** Internal: the handling of files that the embedded store and the folder of keys share. Begin with {@link kontor.store.files.PrivateFiles}. */
@NullMarked
package kontor.store.files;

import org.jspecify.annotations.NullMarked;

/** The store on a disk whose calls fail, one at a time. Begin with {@link kontor.store.disk.DiskFaultsTest}. */
@NullMarked
package kontor.store.disk;

import org.jspecify.annotations.NullMarked;

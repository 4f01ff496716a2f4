/** Tests. */
@NullMarked
package kontor.store.embedded.maintenance;

import org.jspecify.annotations.NullMarked;

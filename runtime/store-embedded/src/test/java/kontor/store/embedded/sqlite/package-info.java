/** Tests. */
@NullMarked
package kontor.store.embedded.sqlite;

import org.jspecify.annotations.NullMarked;

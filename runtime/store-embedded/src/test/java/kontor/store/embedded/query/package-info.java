/** Tests. */
@NullMarked
package kontor.store.embedded.query;

import org.jspecify.annotations.NullMarked;

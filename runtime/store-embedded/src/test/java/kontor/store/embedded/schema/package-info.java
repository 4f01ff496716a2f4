/** Tests. */
@NullMarked
package kontor.store.embedded.schema;

import org.jspecify.annotations.NullMarked;

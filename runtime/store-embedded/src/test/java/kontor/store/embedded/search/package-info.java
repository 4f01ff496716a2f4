/** Tests. */
@NullMarked
package kontor.store.embedded.search;

import org.jspecify.annotations.NullMarked;

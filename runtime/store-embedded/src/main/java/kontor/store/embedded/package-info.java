/**
 * The store of a single node: a log and a SQLite database in one folder. Begin with {@link EmbeddedStore}.
 *
 * <p>Each subpackage uses only those before it in this list: {@code sqlite}, {@code schema}, {@code table}, {@code log},
 * {@code query}, {@code search}, {@code maintenance}, {@code backup}. Their classes are public only for each other, and are not an API.
 */
@PublicApi
@NullMarked
package kontor.store.embedded;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/**
 * Conditions on fields, built from the language or from JSON, and their evaluation. Begin with
 * {@link kontor.kernel.where.Filter}.
 */
@PublicApi
@NullMarked
package kontor.kernel.where;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

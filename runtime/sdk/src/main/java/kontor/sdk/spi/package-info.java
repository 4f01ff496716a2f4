/**
 * The interface between the language and the runtime that executes it, which authors of businesses never import. Begin
 * with {@link kontor.sdk.spi.Run}.
 */
@PublicApi
@NullMarked
package kontor.sdk.spi;

import org.jspecify.annotations.NullMarked;

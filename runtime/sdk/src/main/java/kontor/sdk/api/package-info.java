/**
 * Typed clients for external services, which rules reach as {@code api.stripe}, {@code api.shippo}, {@code api.slack}
 * and {@code api.fetch}. Begin with {@link kontor.sdk.Api}.
 */
@PublicApi
@NullMarked
package kontor.sdk.api;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

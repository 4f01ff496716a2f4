/**
 * Typed clients for external services, which rules reach as {@code api.stripe}, {@code api.shippo}, {@code api.slack}
 * and {@code api.fetch}. Begin with {@link kontor.sdk.Api}.
 */
@NullMarked
package kontor.sdk.api;

import org.jspecify.annotations.NullMarked;

/**
 * {@code api.fetch}: HTTP requests to public addresses, and to those that the configuration allows. Begin with
 * {@link FetchConnector}.
 */
@PublicApi
@NullMarked
package kontor.connectors.fetch;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/**
 * {@code api.fetch}: HTTP requests to public addresses, and to those that the configuration allows. Begin with
 * {@link FetchConnector}.
 */
@NullMarked
package kontor.connectors.fetch;

import org.jspecify.annotations.NullMarked;

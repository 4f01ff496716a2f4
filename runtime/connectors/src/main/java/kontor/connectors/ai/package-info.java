/** Language models and embeddings: the connector {@code ai}. Begin with {@link AiConnector}. */
@PublicApi
@NullMarked
package kontor.connectors.ai;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/** Language models and embeddings: the connector {@code ai}. Begin with {@link AiConnector}. */
@NullMarked
package kontor.connectors.ai;

import org.jspecify.annotations.NullMarked;

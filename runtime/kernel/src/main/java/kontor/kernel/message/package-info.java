/**
 * Messages: their admission, identity and causes, and the envelopes in which they travel between shards. Begin with
 * {@link kontor.kernel.message.Message}.
 */
@PublicApi
@NullMarked
package kontor.kernel.message;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

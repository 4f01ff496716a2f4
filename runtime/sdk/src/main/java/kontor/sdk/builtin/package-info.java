/**
 * The words that every business has without declaring them: mail, deliveries, invoices, payments and API keys. Begin
 * with {@link kontor.sdk.builtin.Email}.
 */
@PublicApi
@NullMarked
@Vocabulary
package kontor.sdk.builtin;

import kontor.sdk.Vocabulary;
import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/**
 * Web pages that rules serve behind secret links, and texts in the reader's language. Begin with {@link kontor.sdk.pages.Pages}.
 */
@PublicApi
@NullMarked
package kontor.sdk.pages;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

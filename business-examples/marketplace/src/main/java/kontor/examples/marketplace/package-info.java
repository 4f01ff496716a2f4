/** A marketplace for creators and buyers of content. Begin with {@link ContentMarketplace}. */
@NullMarked
@KontorEdition(2)
package kontor.examples.marketplace;

import kontor.sdk.KontorEdition;
import org.jspecify.annotations.NullMarked;

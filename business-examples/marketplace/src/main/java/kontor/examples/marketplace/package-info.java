/** A marketplace for creators and buyers of content. Begin with {@link ContentMarketplace}. */
@NullMarked
package kontor.examples.marketplace;

import org.jspecify.annotations.NullMarked;

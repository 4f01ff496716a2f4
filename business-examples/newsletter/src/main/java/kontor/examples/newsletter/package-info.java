/** A newsletter: written by a model, approved by a person, sent to all subscribers. Begin with {@link NewsletterBusiness}. */
@NullMarked
@KontorEdition(2)
package kontor.examples.newsletter;

import kontor.sdk.KontorEdition;
import org.jspecify.annotations.NullMarked;

/** A newsletter: written by a model, approved by a person, sent to all subscribers. Begin with {@link NewsletterBusiness}. */
@NullMarked
package kontor.examples.newsletter;

import org.jspecify.annotations.NullMarked;

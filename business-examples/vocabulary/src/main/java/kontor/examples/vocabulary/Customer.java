package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * A customer or prospect.
 *
 * @param id the id
 * @param email the mail address
 * @param name the name
 * @param company the company
 */
@Noun(verbs = "signup")
public record Customer(
        String id,
        @Indexed String email,
        @Nullable String name,
        @Nullable String company) {}

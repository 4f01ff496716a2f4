package kontor.examples.vocabulary;

import org.jspecify.annotations.Nullable;

/**
 * A customer's contact details, as other messages carry them.
 *
 * @param id the customer's id
 * @param email the mail address
 * @param name the name
 */
public record Contact(String id, String email, @Nullable String name) {}

package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * The assignment of a success manager to an account.
 *
 * @param id the account's id
 * @param manager the manager's address
 * @param priority the urgency
 * @param reason the reason for the assignment
 */
@Noun
public record Assignment(String id, @Indexed String manager, String priority, String reason) {}

package kontor.node.transfer.words;

import kontor.sdk.Noun;

/**
 * A greeting that was sent.
 *
 * @param id its id
 * @param patient to whom
 */
@Noun(fact = true)
public record Greeting(String id, String patient) {}

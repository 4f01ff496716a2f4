package kontor.examples.vocabulary;

import java.time.Instant;
import kontor.sdk.Noun;

/**
 * An article that was sent to the subscribers.
 *
 * @param id the article's id, so that it is sent once
 * @param sent the time of sending
 */
@Noun
public record Mailing(String id, Instant sent) {}

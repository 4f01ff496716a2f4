package kontor.bench.words;

import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * The trace of a run that a message has woken.
 *
 * @param id the id
 * @param woken how often it was woken
 */
@Noun
public record Waiter(String id, long woken) {
    /**
     * Starts a run that waits to be called, and then counts itself.
     *
     * @param id the waiter
     */
    @Verb("queued")
    public record Queued(String id) {}

    /**
     * Ends a wait.
     *
     * @param id the waiter
     */
    @Verb("called")
    public record Called(String id) {}
}

package kontor.bench.words;

import java.time.Instant;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * The trace of a run that has woken.
 *
 * @param id the id
 * @param fired how often its timer has fired
 */
@Noun
public record Sleeper(String id, long fired) {
    /**
     * Starts a run that sleeps, and then counts itself.
     *
     * @param id the sleeper
     * @param until when it wakes
     */
    @Verb("sleep")
    public record Sleep(String id, Instant until) {}
}

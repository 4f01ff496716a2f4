package kontor.bench.words;

import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * Something that is counted.
 *
 * @param id the id
 * @param usage how often so far
 */
@Noun
public record Counter(String id, long usage) {
    /**
     * Counts, and answers the usage after it.
     *
     * @param id the counter, which is created where there is none
     * @param n how much more
     */
    @Verb(value = "track", reply = Long.class)
    public record Track(String id, long n) {}

    /**
     * Takes steps of own code, and then counts in single updates.
     *
     * @param id the counter, which is also the answer
     * @param steps how many steps
     * @param updates how many updates
     */
    @Verb(value = "work", reply = String.class)
    public record Work(String id, int steps, int updates) {}

    /**
     * Calls a partner.
     *
     * @param id the counter
     * @param url the partner's address
     */
    @Verb("report")
    public record Report(String id, String url) {}

    /**
     * Sleeps for two weeks, and then counts.
     *
     * @param id the counter
     */
    @Verb("hold")
    public record Hold(String id) {}
}

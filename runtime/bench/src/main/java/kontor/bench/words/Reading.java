package kontor.bench.words;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * A row of a large table.
 *
 * @param id the id
 * @param meter shared by a hundred readings
 * @param amount different in each reading
 * @param touched how many sweeps have passed it
 */
@Noun
public record Reading(
        String id, @Indexed String meter, @Indexed long amount, long touched) {
    /**
     * Touches every reading once.
     *
     * @param id the name of this sweep
     */
    @Verb("sweep")
    public record Sweep(String id) {}

    /**
     * Touches one reading.
     *
     * @param id its id
     */
    @Verb("touch")
    public record Touch(String id) {}
}

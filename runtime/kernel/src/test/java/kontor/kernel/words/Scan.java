package kontor.kernel.words;

import kontor.sdk.Noun;

/**
 * A reading of a scanner: written once, never changed.
 *
 * @param id the id
 * @param value the scanned value
 */
@Noun(fact = true)
public record Scan(String id, long value) {}

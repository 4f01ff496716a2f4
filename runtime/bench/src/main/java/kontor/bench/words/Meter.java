package kontor.bench.words;

import kontor.sdk.Noun;

/**
 * The row that a reading refers to.
 *
 * @param id the id
 * @param name a short text
 */
@Noun
public record Meter(String id, String name) {}

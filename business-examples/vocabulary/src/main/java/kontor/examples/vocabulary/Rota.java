package kontor.examples.vocabulary;

import kontor.sdk.Noun;

/**
 * A counter for round-robin assignment.
 *
 * @param id the name of the rota
 * @param turns the number of turns so far
 */
@Noun
public record Rota(String id, long turns) {}

package kontor.sdk;

import java.util.List;

/**
 * The embedding of a text: a unit vector that represents its meaning. The larger the dot product of two embeddings, the
 * more similar their texts.
 *
 * @param values the vector's components
 */
public record Embedding(List<Float> values) {}

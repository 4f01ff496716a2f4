package kontor.sdk;

/**
 * A result of {@code db.search}.
 *
 * @param entity the entity
 * @param score the cosine similarity to the query, at most 1
 */
public record Found<E>(E entity, double score) {}

package kontor.sdk.words;

/**
 * A sort order by one field. Rows without a value come first, and ties are ordered by id.
 *
 * @param field the field's name
 * @param descending whether the largest value comes first
 */
public record Sort<E>(String field, boolean descending) {}

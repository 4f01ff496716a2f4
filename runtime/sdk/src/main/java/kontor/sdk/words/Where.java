package kontor.sdk.words;

import java.util.List;

/**
 * The rows that a query selects.
 *
 * @param conditions the conditions that must all hold; an empty list selects every row
 */
public record Where<E>(List<Condition<E>> conditions) {}

package kontor.bench.words;

import kontor.sdk.AtLeast;
import kontor.sdk.Noun;

/**
 * Something that is ordered.
 *
 * @param id the id
 * @param stock the units that no order has reserved
 */
@Noun
public record Product(String id, @AtLeast(0) long stock) {}

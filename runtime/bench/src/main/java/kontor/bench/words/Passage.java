package kontor.bench.words;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Searchable;

/**
 * A text that is found by its meaning.
 *
 * @param id the id
 * @param text the text
 * @param author shared by one passage in a thousand
 * @param price from 0 to 99, without an index
 */
@Noun
public record Passage(
        String id, @Searchable String text, @Indexed String author, long price) {}

package kontor.kernel.words;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import kontor.sdk.Noun;
import kontor.sdk.Secret;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * Something in a warehouse: one field of each shape.
 *
 * @param id the id
 * @param name its name
 * @param stock the number in stock
 * @param pieces the pieces per unit
 * @param price the unit price
 * @param weight the unit weight
 * @param sold whether it is sold out
 * @param color its color
 * @param since its time of arrival
 * @param day the day on which it is counted
 * @param length the time needed to fetch it
 * @param tags its categories
 * @param place its location
 * @param sizes its sizes by name
 * @param extra anything else
 */
@Noun
public record Item(
        String id,
        String name,
        long stock,
        @Nullable Integer pieces,
        @Nullable BigDecimal price,
        @Nullable Double weight,
        @Nullable Boolean sold,
        @Nullable Color color,
        @Nullable Instant since,
        @Nullable LocalDate day,
        @Nullable Duration length,
        List<String> tags,
        @Nullable Place place,
        @Nullable Map<String, Integer> sizes,
        @Nullable Object extra) {
    /** Colors. */
    public enum Color {
        RED,
        DARK_BLUE
    }

    /**
     * A location in the warehouse.
     *
     * @param shelf the shelf
     * @param row the row
     */
    public record Place(String shelf, @Nullable Integer row) {}

    /**
     * An item was seen.
     *
     * @param item the item's id
     * @param by the observer
     */
    @Verb({"seen", "moved"})
    public record Seen(@Subject String item, @Nullable String by) {}

    /**
     * Asks for its price.
     *
     * @param item the item's id
     * @param amount the quantity
     */
    @Verb(value = "quote", reply = Quoted.class)
    public record Quote(@Subject String item, long amount) {}

    /**
     * A price.
     *
     * @param total the price of the whole quantity
     * @param code the code with which it can be bought
     */
    public record Quoted(long total, @Secret @Nullable String code) {}

    /**
     * Wraps it.
     *
     * @param item the item's id
     */
    @Verb(value = "wrap", action = true)
    public record Wrap(@Subject String item) {}
}

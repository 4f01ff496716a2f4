package my.template;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/** A customer's order. */
@Noun
public record Order(
        String id,
        @Indexed String customer,
        String item,
        @Indexed Status status) {
    public enum Status {
        PLACED,
        SHIPPED,
        LATE
    }

    /** A customer orders something: {@code $.Order.placed}. */
    @Verb("placed")
    public record Place(String id, String customer, String item) {}

    /** The order is on its way: {@code $.Order.shipped}. */
    @Verb("shipped")
    public record Ship(String id) {}
}

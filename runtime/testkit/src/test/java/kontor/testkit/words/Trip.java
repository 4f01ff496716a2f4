package kontor.testkit.words;

import java.math.BigDecimal;
import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Secret;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import kontor.sdk.Was;
import org.jspecify.annotations.Nullable;

/** An excursion that an agent books for a guest. */
@Noun
public record Trip(String id, String guest, BigDecimal price) {
    /** Books a trip. */
    @Verb(reply = Booked.class)
    public record Book(
            @Subject String id,
            @Was("visitor") String guest,
            @AtLeast(0) BigDecimal price) {}

    /** The confirmation, with the code of the boat's gate. */
    public record Booked(String id, @Secret @Nullable String gate) {}

    /** Cancels a trip. */
    @Verb(action = true)
    public record Cancel(@Subject String id) {}

    /** Gives a guest a locker for a trip, with a badge that is theirs alone. */
    @Verb(reply = Said.class)
    public record Equip(@Subject String locker, String badge) {}

    /** A guest writes to the desk. */
    @Verb(
            value = {"ask", "chat", "tinker", "errand"},
            reply = Said.class)
    public record Ask(@Subject String guest, String text) {}

    /** The desk's answer. */
    public record Said(String text) {}
}

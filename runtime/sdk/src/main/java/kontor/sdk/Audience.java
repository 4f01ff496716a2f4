package kontor.sdk;

import java.util.List;
import java.util.Map;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Field;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Where;

/**
 * The recipients of a mail: {@code new Audience<>($.Person, where($.Person.subscription.is(PAID)), $.Person.email)}. An
 * audience is a query, not a list: it is evaluated when the mail is sent.
 *
 * @param noun the noun of the recipients
 * @param where the conditions that they must meet
 * @param address the field that holds the mail address; an entity without an address gets no mail
 */
public record Audience<E>(Noun<E> noun, Where<E> where, Field<E, String> address) {
    /** Returns the audience of the entities that meet all the conditions. */
    @SafeVarargs
    public static <E> Audience<E> of(Noun<E> noun, Field<E, String> address, Condition<E>... conditions) {
        return new Audience<>(noun, new Where<>(List.of(conditions)), address);
    }

    /** Returns the query in the form that a message carries. Call it only inside a rule's body. */
    public Query query() {
        return new Query(noun.name(), Run.current().filter(noun, where), address.name());
    }

    /**
     * An audience as part of a message.
     *
     * @param noun the noun's wire name
     * @param where the condition, in the syntax of {@code GET /db/{Noun}?where=}
     * @param address the field that holds the mail address
     */
    public record Query(String noun, Map<String, Object> where, String address) {}
}

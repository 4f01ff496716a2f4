package kontor.sdk;

import java.util.List;
import java.util.stream.Stream;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Condition;

/** The messages that end a sleep or a wait early. Create it with {@link Do#unless}. */
public record Unless(List<Case> cases) {
    /** No message ends the sleep or wait early. */
    public static final Unless NEVER = new Unless(List.of());

    /** The maximum number of cases. */
    public static final int MOST = 7;

    /** A type of message, with the condition that the message must meet. */
    public record Case(Awaitable<?> event, Condition<?> condition) {}

    public Unless {
        cases = List.copyOf(cases);
        if (cases.size() > MOST) {
            throw new KontorException(
                    Code.INVALID_WAIT,
                    "unless(...) has " + cases.size() + " cases; expected at most " + MOST
                            + ". Let their rules send one event");
        }
    }

    /** Returns a copy with one more message that ends the sleep or wait. */
    public Unless or(Awaitable<?> event, Condition<?> condition) {
        return new Unless(Stream.concat(cases.stream(), Stream.of(new Case(event, condition)))
                .toList());
    }
}

package kontor.sdk;

import java.util.List;
import java.util.stream.Stream;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Condition;

/** The messages that end a sleep or a wait early; made by {@link Do#unless}. */
public record Unless(List<Case> cases) {
    /** Nothing ends it early. */
    public static final Unless NEVER = new Unless(List.of());

    /** The most cases. */
    public static final int MOST = 7;

    /** A message that meets a condition. */
    public record Case(Awaitable<?> event, Condition<?> condition) {}

    public Unless {
        cases = List.copyOf(cases);
        if (cases.size() > MOST) {
            throw new KontorException(
                    "KON-2467",
                    "unless(...) has " + cases.size() + " cases; expected at most " + MOST
                            + ". Let their rules send one event");
        }
    }

    /** This message ends it, too. */
    public Unless or(Awaitable<?> event, Condition<?> condition) {
        return new Unless(Stream.concat(cases.stream(), Stream.of(new Case(event, condition)))
                .toList());
    }
}

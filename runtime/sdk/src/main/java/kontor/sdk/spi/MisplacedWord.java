package kontor.sdk.spi;

import java.util.Map;
import kontor.sdk.KontorException;

/** The refusal of a word on a thread that executes no rule. */
final class MisplacedWord {
    /** How a rule writes the classes that hold words. */
    private static final Map<String, String> PREFIXES = Map.of(
            "Do", "",
            "Db", "db.",
            "Api", "api.",
            "Ai", "ai.",
            "AiAgent", "ai.agent(...).",
            "Users", "user.",
            "SlackApi", "api.slack.",
            "SqlApi", "api.sql(...).",
            "StripeApi", "api.stripe.",
            "ShippoApi", "api.shippo.");

    private MisplacedWord() {}

    static KontorException refusal() {
        var step = InsideStep.current();
        if (step == null) {
            return new KontorException(
                    Code.WORD_OUTSIDE_RULE,
                    "a verb (send, db, now, sleep, ...) was used outside a rule's body, or on a thread that the body"
                            + " started itself: use " + word() + " directly inside on(...) or every(...)");
        }
        return new KontorException(
                Code.WORD_IN_STEP,
                word() + " was used inside the body of " + step.title() + ", which a replay skips; use it before or"
                        + " after the step, and pass values in and out");
    }

    // Words call each other: the author has written the outermost one.
    private static String word() {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> frame.getClassName().startsWith("kontor.sdk."))
                        .reduce((_, outer) -> outer))
                .map(frame -> name(frame.getClassName(), frame.getMethodName()) + "(...)")
                .orElse("an SDK operation");
    }

    private static String name(String owner, String method) {
        var simple = owner.substring(Math.max(owner.lastIndexOf('.'), owner.lastIndexOf('$')) + 1);
        return PREFIXES.getOrDefault(simple, simple + ".") + method;
    }
}

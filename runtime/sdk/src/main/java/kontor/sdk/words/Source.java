package kontor.sdk.words;

/** Anything that a rule can listen to: a verb, a trigger on a field, or a wildcard. */
public sealed interface Source<P> permits Verb, Trigger, AnyOf, From {
    /**
     * Returns the wire name, such as {@code Customer.signup}, {@code User.referralCount.reaches(10)}, {@code Account.*}
     * or {@code *}.
     */
    String name();
}

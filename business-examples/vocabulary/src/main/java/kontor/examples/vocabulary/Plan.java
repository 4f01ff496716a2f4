package kontor.examples.vocabulary;

/** The pricing plan of an account. */
public enum Plan {
    FREE,
    STARTER,
    PRO,
    ENTERPRISE
}

package kontor.examples.vocabulary;

import java.util.Locale;

/** The pricing plan of an account. */
public enum Plan {
    FREE,
    STARTER,
    PRO,
    ENTERPRISE;

    /** Returns the name under which the examples' subscriptions know it. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}

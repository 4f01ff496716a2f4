package kontor.testrunner;

import java.util.Map;

/** The three test commands. A class may run in several, with more seeds or larger sizes in each. */
enum Tier {
    /** {@code ./kontor test}, in which a simulator plays a sample of its seeds. */
    TEST,
    /** {@code ./kontor test --integration}. */
    INTEGRATION,
    /** {@code ./kontor test --long}. */
    LONG;

    /** The property by which {@code runtime/seeds} knows that a sample is wanted. */
    static final String SAMPLE = "kontor.seeds.sample";

    static final String SIZES = "kontor.chaos";

    static boolean isLong(Map<String, String> properties) {
        return "long".equals(properties.get(SIZES));
    }

    static Tier of(Group group, Map<String, String> properties) {
        if (isLong(properties)) {
            return LONG;
        }
        return group.isIntegration() ? INTEGRATION : TEST;
    }
}

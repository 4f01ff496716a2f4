package kontor.testrunner;

import java.util.Locale;

/** The groups of test classes, in the order in which they start. */
enum Group {
    /** Formatting, architecture, documentation and compatibility. */
    CHECKS,
    /** Integration tests with several node processes. They mostly wait, and run one at a time beside the others. */
    CLUSTER,
    /** Tests that need only a JDK. */
    CORE,
    /** Tests of whole nodes, and tests that need the tools of {@code ./kontor setup}. */
    INTEGRATION,
    /** The planted bugs, and the simulators of {@link #CORE} with all their seeds. They never wait, and so fill the gaps at the end. */
    SIMULATION,
    /** Integration tests that take measurements, and so need the machine to themselves. */
    SOLO;

    /** Whether {@code --integration} runs it. */
    boolean isIntegration() {
        return this != CHECKS && this != CORE;
    }

    boolean runsBeside(Group other) {
        return this != SOLO && other != SOLO && !(this == CLUSTER && other == CLUSTER);
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package kontor.node.config;

/** The purpose of a node: the key {@code environment}, or {@code KONTOR_ENV}. */
public enum Environment {
    /** For experiments: unconfigured services are simulated, and the node says so. */
    DEVELOPMENT,
    /** For customers: nothing is simulated, and calls to unconfigured services are refused. */
    PRODUCTION
}

package kontor.node.config;

/** The log's format: the key {@code log}, or {@code KONTOR_LOG}. */
public enum LogForm {
    /** Human-readable lines. */
    TEXT,
    /** One JSON object per line. */
    JSON
}

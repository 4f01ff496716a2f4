package kontor.sdk.words;

/**
 * A run that has failed for good, as {@code onFailure} receives it. The text of its error may be personal, and stays with the run.
 *
 * @param id the run's id
 * @param business the business of its rule
 * @param rule the name of its rule, such as {@code Shop.Orders.placed}
 * @param type the type of its message
 * @param subject the subject of its message
 * @param code the code of its error, such as {@code KON-2512}
 */
public record FailedRun(String id, String business, String rule, String type, String subject, String code) {
    /** The type of the messages that carry it. */
    public static final String TYPE = "kontor.failed";
}

package kontor.sdk.spi;

/**
 * A step of {@code api.sql}, without its body.
 *
 * @param source the name of the data source
 * @param orEmbedded whether an embedded database stands in if none of that name is configured
 * @param writes true for a transaction, false for a query
 */
public record SqlStep(String source, boolean orEmbedded, String name, boolean writes, StepPolicy policy) {}

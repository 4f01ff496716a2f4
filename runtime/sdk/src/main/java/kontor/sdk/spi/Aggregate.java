package kontor.sdk.spi;

/** An aggregate function. */
public enum Aggregate {
    SUM,
    MIN,
    MAX
}

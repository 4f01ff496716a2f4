package kontor.sdk.words;

/** A message that a run can wait for: an event, or the edge of a field. */
public sealed interface Awaitable<P> permits Event, Trigger {
    /** The wire name. */
    String name();

    /** The record that the message carries. */
    Class<P> payload();
}

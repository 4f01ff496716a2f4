package kontor.sdk.words;

/** A message that a run can wait for: an event, or a trigger on a field. */
public sealed interface Awaitable<P> permits Event, Trigger {
    /** Returns the wire name. */
    String name();

    /** Returns the record class that the message carries. */
    Class<P> payload();
}

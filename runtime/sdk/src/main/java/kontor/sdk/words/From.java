package kontor.sdk.words;

/**
 * The events of one sender: {@code $.Webhook.received.from("stripe")}.
 *
 * @param event the event
 * @param sender the name of a webhook, or for any other event the {@code source} that it was posted with
 */
public record From<P>(Event<P> event, String sender) implements Source<P> {
    @Override
    public String name() {
        return event.name();
    }
}

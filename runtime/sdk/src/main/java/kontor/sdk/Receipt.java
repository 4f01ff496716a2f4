package kontor.sdk;

/**
 * The result of sending a message without waiting for an answer.
 *
 * @param id the message's id, for {@code GET /events/{id}}
 */
public record Receipt(String id) {}

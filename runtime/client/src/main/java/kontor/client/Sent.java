package kontor.client;

/**
 * A message that a node has on its disk.
 *
 * @param id the message's id
 * @param duplicate whether the node had it already, from an earlier call or from an attempt whose answer was lost
 */
public record Sent(String id, boolean duplicate) {}

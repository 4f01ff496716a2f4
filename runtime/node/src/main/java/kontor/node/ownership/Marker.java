package kontor.node.ownership;

import java.time.Instant;
import java.util.List;
import kontor.node.restore.Identity;

/**
 * The record in a storage that names its owner. The owner's nodes replace it every few seconds, each time with a token that they have
 * first written to their database. A clone of that database does not get the later tokens, even if nothing else tells it apart.
 *
 * @param owner the owner of the store's {@link Identity}
 * @param deposed the owners from which the storage was taken over, the newest first
 * @param addresses those at which the owner's nodes have reached their database, the newest first
 * @param at when it was written, by the writer's clock
 */
record Marker(String owner, List<String> deposed, Token token, List<String> addresses, Instant at) {
    /** A random value, and the snapshot in the store's journal that holds it. */
    record Token(String journal, int slot, String value) {}
}

package kontor.kernel.entity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Write;
import org.jspecify.annotations.Nullable;

/**
 * One atomic write of an entity: its event, its row, and the messages that the write caused.
 *
 * @param noun the entity's noun
 * @param id the entity's id
 * @param shard the shard that writes
 * @param epoch the shard's epoch that its owner writes under
 * @param event the event
 * @param before the entity before it
 * @param after the entity after it: the row
 * @param caused the messages that it caused, in order
 */
public record Stored(
        String noun,
        String id,
        int shard,
        long epoch,
        EntityEvent event,
        EntityState before,
        EntityState after,
        List<Caused> caused)
        implements Write {
    /**
     * Returns the row in the names of this version of the noun: a deployment may have come between the decision and the
     * write.
     */
    public @Nullable ObjectNode stateIn(NounModel newest) {
        return after.state() == null ? null : Translation.record(newest.shape(), after.state());
    }

    /** Returns the entity as a store with this version of the noun would return it after the write. */
    public EntityState afterIn(NounModel newest) {
        return new EntityState(
                after.version(), after.createdAt(), after.updatedAt(), after.deleted(), stateIn(newest), after.hash());
    }

    /** The caused messages that rules listen to: the shard starts their runs. */
    public List<Message> pending() {
        return caused.isEmpty()
                ? List.of()
                : caused.stream().filter(Caused::pending).map(Caused::message).toList();
    }

    /**
     * A message that the write caused.
     *
     * @param message the message
     * @param pending whether rules listen, so that the shard still has to start their runs
     */
    public record Caused(Message message, boolean pending) {}
}

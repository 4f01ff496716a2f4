package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.TransactionSignal;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The durable state of a transaction that is under way; see docs/internals/transactions.md. */
@ApiStatus.Internal
public sealed interface TransactionRow extends FlowRow {
    /**
     * An entity has accepted its part of a transaction, and takes no other write until the transaction is over.
     *
     * @param coordinator the shard of the run, which decides
     * @param entity the entity, at the version that it had when it accepted
     * @param cause the cause of its event, which names the run and the step
     * @param change what it writes at the commit; null if it stays as it is
     * @param askedAt when the request reached the entity
     */
    record Reservation(
            String transaction,
            int coordinator,
            EntityVersion entity,
            Cause cause,
            @Nullable PlannedChange change,
            Instant askedAt)
            implements TransactionRow {
        @Override
        public String name() {
            return nameOf(entity.noun(), entity.id());
        }

        /** Returns the name of the reservation of an entity, by the first name of its noun. */
        public static String nameOf(String noun, String id) {
            return "reservation " + noun + "/" + id;
        }

        /** Returns a copy with another form of the state that its change leaves. */
        public Reservation withState(UnaryOperator<ObjectNode> form) {
            if (change == null || change.state() == null) {
                return this;
            }
            var other = new PlannedChange(form.apply(change.state()), change.fields(), change.depth(), change.since());
            return new Reservation(transaction, coordinator, entity, cause, other, askedAt);
        }
    }

    /**
     * A change that has been validated, and can no longer be refused.
     *
     * @param state the whole entity after it, which says whose its personal values are; null if it deletes the entity
     * @param fields the fields that it sets
     * @param depth the depth of the messages that it causes
     * @param since when its run began
     */
    record PlannedChange(
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            ObjectNode state,

            List<String> fields,
            int depth,
            Instant since) {}

    /** A shard has received the decision to commit, and has entities that are still reserved. */
    record Committing(TransactionSignal.Commit signal) implements TransactionRow {
        @Override
        public String name() {
            return "committing " + signal.transaction();
        }
    }

    /** The coordinator has decided to commit, and the run waits until these shards have applied their changes. */
    record Decision(String transaction, String run, List<Integer> shards) implements TransactionRow {
        @Override
        public String name() {
            return "decision " + transaction;
        }
    }
}

package kontor.kernel.entity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.flow.TransactionRow.PlannedChange;
import kontor.kernel.flow.TransactionRow.Reservation;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Ids;
import kontor.kernel.message.TransactionLink;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import org.jspecify.annotations.Nullable;

/** Turns a validated write into a reservation, and the reservation back into a write when its transaction commits. */
final class Reservations {
    /** A step that was committed is never repeated, so its events need no hash of its request, which might reveal personal data. */
    private static final String HASH = Ids.hash("transaction");

    private Reservations() {}

    /** Returns the change that a write plans. */
    static PlannedChange plan(Stored write, int depth, Instant since) {
        var fields = write.event().change().properties().stream()
                .map(Map.Entry::getKey)
                .toList();
        return new PlannedChange(write.after().deleted() ? null : write.after().state(), fields, depth, since);
    }

    /**
     * Returns the fields that an entity has after a change; null if it is deleted. A release or an erasure may have come since the
     * change was planned, so the other fields keep the values that they have now.
     */
    static @Nullable ObjectNode stateAfter(NounModel noun, EntityState entity, PlannedChange change) {
        var planned = change.state();
        if (planned == null) {
            return null;
        }
        var set = Json.object().<ObjectNode>setAll(planned).retain(change.fields());
        var row = Entities.normal(
                noun,
                !entity.exists() || entity.state() == null
                        ? planned
                        : Entities.normal(noun, entity.state()).setAll(Translation.members(noun.shape(), set)));
        // A deployment leaves such a row to its transaction, whose event must have the next version.
        return Fills.filledIfPossible(
                noun,
                row,
                field -> Fills.lacks(planned, field)
                        && Fills.unfilled(noun, field).equals(row.get(field.name())));
    }

    /** Returns the unique values that an entity gains if its reservation is committed. */
    static List<UniqueValues.Value> gained(NounModel noun, EntityState entity, Reservation reservation) {
        if (reservation.change() == null || !UniqueValues.any(noun)) {
            return List.of();
        }
        var after = new EntityState(0, null, null, false, stateAfter(noun, entity, reservation.change()), "");
        return UniqueValues.gained(noun, entity, after);
    }

    /** Returns the step that writes a reserved change, whose event names the next one of its transaction. */
    static Entities.Asked asked(Reservation reservation, EntityVersion next, Instant time) {
        var cause = reservation.cause();
        var owners = Objects.requireNonNull(cause.transaction()).owners();
        var key = new StepKey(Objects.requireNonNull(cause.run()), Objects.requireNonNull(cause.step()), HASH);
        return new Entities.Asked(key, cause.partOf(new TransactionLink(next, owners)), time);
    }
}

package kontor.kernel.shard.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kontor.kernel.flow.TransactionRow.Reservation;
import kontor.kernel.model.NounModel;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardSnapshot;
import org.jspecify.annotations.Nullable;

/** The reservations of a shard as its entities see them, including those that are not durable yet. Safe for all threads. */
public final class ReservedEntities {
    private final Map<String, Reservation> reservations = new ConcurrentHashMap<>();
    private final Consumer<ShardCommand> mailbox;

    public ReservedEntities(Consumer<ShardCommand> mailbox) {
        this.mailbox = mailbox;
    }

    /** Takes the stored reservations. It must precede the start of any entity. */
    public void recover(ShardSnapshot snapshot) {
        for (var row : snapshot.flow()) {
            if (row instanceof Reservation reservation) {
                reservations.put(reservation.name(), reservation);
            }
        }
    }

    /** Returns the reservation of an entity, or null. */
    public @Nullable Reservation of(NounModel noun, String id) {
        return reservations.isEmpty() ? null : reservations.get(Reservation.nameOf(noun.firstName(), id));
    }

    /** Returns how long ago the oldest reservation was asked for; zero if there is none. */
    public Duration longest(Instant now) {
        var oldest = reservations.values().stream().map(Reservation::askedAt).min(Comparator.naturalOrder());
        return oldest.filter(now::isAfter)
                .map(since -> Duration.between(since, now))
                .orElse(Duration.ZERO);
    }

    /** Appends a reservation to the log. */
    public void add(Reservation reservation) {
        reservations.put(reservation.name(), reservation);
        mailbox.accept(new ShardCommand.Reserved(reservation));
    }

    /** Appends the change of a reservation that had none. */
    public void extend(Reservation reservation) {
        reservations.computeIfPresent(
                reservation.name(),
                (_, known) -> known.transaction().equals(reservation.transaction()) ? reservation : known);
        mailbox.accept(new ShardCommand.Extended(reservation));
    }

    /** Carries out {@link Effect.Unreserve}. */
    public void remove(Reservation reservation) {
        reservations.computeIfPresent(
                reservation.name(), (_, known) -> known.transaction().equals(reservation.transaction()) ? null : known);
    }
}

package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.KeyRingStore;
import kontor.kernel.access.StoredKey;
import kontor.kernel.port.NodePause.Item;
import kontor.kernel.port.NodePause.Kind;
import kontor.kernel.port.NodePause.Repeats;
import kontor.kernel.port.NodePause.Result;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.release.Inventory;
import kontor.node.restore.AbandonedList.Row;
import kontor.sdk.builtin.$;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/** Finds the keys, sessions, subscriptions and schedules that an abandoned timeline has withdrawn. Blocks. */
final class Withdrawals {
    /** This many keys of {@code /api} are compared in one pass over the others. */
    private static final int AT_ONCE = 100_000;

    private final JournalStore restored;
    private final JournalStore abandoned;
    private final Consumer<Row> found;

    Withdrawals(JournalStore restored, JournalStore abandoned, Consumer<Row> found) {
        this.restored = restored;
        this.abandoned = abandoned;
        this.found = found;
    }

    /** Lists the deleted keys of {@code /api}. They are entities, which only a node can delete: see {@link RevokedApiKeys}. */
    void apiKeys() {
        var noun = $.ApiKey.name();
        rows(restored, noun)
                .map(Withdrawals::id)
                .gather(Gatherers.windowFixed(AT_ONCE))
                .forEach(ids -> {
                    var gone = new TreeSet<>(ids);
                    rows(abandoned, noun).map(Withdrawals::id).forEach(gone::remove);
                    gone.forEach(id -> add(Kind.API_KEY, null, id, Result.REVOKED, Repeats.NO));
                });
    }

    /** Gives each restored key the secrets that it had last, and ends the sessions that have ended. */
    void revokeAgain(KeyRingStore own, KeyRingStore other, Instant now) {
        var before = own.read(KeyRingStore.Version.FIRST);
        var later = other.read(KeyRingStore.Version.FIRST).ring();
        var ring = before.ring();
        var keys = ring.keys().stream()
                .map(key -> asLast(key, later.key(key.name())))
                .toList();
        var open = new HashSet<>(later.sessions());
        var sessions = ring.sessions().stream()
                .filter(session ->
                        open.contains(session) || !session.expiresAt().isAfter(now))
                .toList();
        int ended = ring.sessions().size() - sessions.size();
        if (ended > 0) {
            add(Kind.SESSION, null, ended + " of the console", Result.REVOKED, Repeats.NO);
        }
        var next = new KeyRing(ring.closed(), keys, sessions, ring.issuers());
        if (!next.equals(ring) && !own.replace(before, next)) {
            throw new IllegalStateException("the keys of the restored store were changed during the restore");
        }
    }

    // A ring drops only keys that are not active.
    private StoredKey asLast(StoredKey key, @Nullable StoredKey later) {
        if (key.secrets().isEmpty() || (later != null && later.secrets().equals(key.secrets()))) {
            return key;
        }
        var last = later == null
                ? new StoredKey(key.name(), key.roles(), List.of(), key.expiresAt(), key.changes(), key.claims())
                : later;
        var time = later == null ? null : later.changes().getLast().at();
        add(Kind.KEY, time, key.name(), last.secrets().isEmpty() ? Result.REVOKED : Result.ROTATED, Repeats.NO);
        return last;
    }

    void subscriptions() {
        var noun = $.WebhookSubscription.name();
        var later = rows(abandoned, noun).collect(Collectors.toMap(Withdrawals::id, row -> row));
        rows(restored, noun).forEach(row -> {
            var last = later.get(id(row));
            if (last == null) {
                add(Kind.SUBSCRIPTION, null, id(row), Result.DELETED, Repeats.BACK);
                return;
            }
            if (isPaused(last) && !isPaused(row)) {
                add(Kind.SUBSCRIPTION, null, id(row), Result.PAUSED, Repeats.BACK);
            }
            if (!last.path("rotatedAt").equals(row.path("rotatedAt"))) {
                add(Kind.SUBSCRIPTION, null, id(row), Result.ROTATED, Repeats.BACK);
            }
        });
    }

    private static boolean isPaused(JsonNode subscription) {
        return subscription.path("state").asText().equalsIgnoreCase("paused");
    }

    void schedules() {
        var before = paused(restored).map(ScheduleRow::rule).collect(Collectors.toSet());
        paused(abandoned).filter(row -> !before.contains(row.rule())).forEach(row -> {
            var time = row.changes().isEmpty() ? null : row.changes().getFirst().at();
            add(Kind.SCHEDULE, time, row.rule(), Result.PAUSED, Repeats.BACK);
        });
    }

    private static Stream<ScheduleRow> paused(JournalStore store) {
        return await(store.schedules()).stream().filter(ScheduleRow::paused);
    }

    static Stream<JsonNode> rows(JournalStore store, String noun) {
        return await(store.storedNouns()).contains(noun)
                ? Inventory.paged(cursor -> await(store.storedRows(noun, cursor)))
                : Stream.empty();
    }

    private static String id(JsonNode row) {
        return row.path("id").asText();
    }

    private void add(Kind kind, @Nullable Instant time, String target, Result result, Repeats repeats) {
        found.accept(new Row(new Item(kind, time, target, result, null, null, null, repeats, null), null, null));
    }
}

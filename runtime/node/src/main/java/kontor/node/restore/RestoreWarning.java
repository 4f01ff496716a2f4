package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.StoredKey;
import kontor.kernel.port.Store;
import kontor.kernel.release.Inventory;
import kontor.sdk.builtin.$;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;

/** Names what is in force in a restored store. The store cannot know which of it was withdrawn after the backup. */
final class RestoreWarning {
    private static final int MAX_NAMED = 20;

    private final JournalStore store;
    private final Supplier<KeyRing> keys;
    private final Instant now;
    private final List<String> lines = new ArrayList<>();

    RestoreWarning(JournalStore store, Supplier<KeyRing> keys, Instant now) {
        this.keys = keys;
        this.store = store;
        this.now = now;
    }

    List<String> lines(String evidence) {
        lines.add("the store was restored, " + evidence
                + ". New ids differ from those that were given out since. Everything that was revoked since is in"
                + " force again; see docs/backup.md#after-a-restore");
        access();
        work();
        lines.add(
                "purged and deleted entities are back: repeat the purges; if the key folder is a copy too, so are erased persons: forget them again");
        lines.add("versions, ETags and the business's own counters repeat; a message that is sent again counts as new");
        return lines.stream().map(line -> Code.RESTORED + " " + line).toList();
    }

    private void access() {
        var ring = keys.get();
        add(
                "keys",
                ring.keys().stream().filter(key -> key.isActive(now)).map(StoredKey::name),
                "revoke or rotate again those that were revoked or rotated: ./kontor keys revoke NAME");
        add(
                "sessions of the console",
                ring.sessions().stream()
                        .filter(one -> one.expiresAt().isAfter(now))
                        .map(KeyRing.Session::name)
                        .distinct(),
                "end again those that were ended: ./kontor keys revoke NAME");
        add("keys of /api", ids($.ApiKey.name()), "delete again those that were revoked: DELETE /db/ApiKey/{id}");
        add(
                "subscriptions",
                ids($.WebhookSubscription.name()),
                "delete, pause or rotate again those that were deleted, paused or rotated: GET /subscriptions");
    }

    private void work() {
        add(
                "rules with open runs",
                new TreeMap<>(await(store.openRuns()))
                        .entrySet().stream()
                                .filter(rule -> rule.getValue() > 0)
                                .map(rule -> rule.getKey() + " (" + rule.getValue() + ")"),
                "they continue, and may repeat mails and calls; cancel again those that were cancelled: ./kontor cancel RUN");
        add(
                "schedules",
                await(store.schedules()).stream().filter(one -> !one.paused()).map(Store.ScheduleRow::rule),
                "ticks since the backup may run again; pause again those that were paused: ./kontor schedules");
    }

    private Stream<String> ids(String noun) {
        return await(store.storedNouns()).contains(noun)
                ? Inventory.paged(cursor -> await(store.storedRows(noun, cursor)))
                        .map(row -> row.path("id").asText())
                : Stream.empty();
    }

    private void add(String things, Stream<String> names, String advice) {
        var some = names.limit(MAX_NAMED + 1L).toList();
        if (!some.isEmpty()) {
            lines.add(things + ": " + String.join(", ", some.subList(0, Math.min(some.size(), MAX_NAMED)))
                    + (some.size() > MAX_NAMED ? " and more; " : "; ") + advice);
        }
    }
}

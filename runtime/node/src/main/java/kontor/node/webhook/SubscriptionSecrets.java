package kontor.node.webhook;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kontor.connectors.webhook.StandardSecrets;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import org.jspecify.annotations.Nullable;

/**
 * Stores the secrets of subscriptions in the store's journal, so that every node and backup has them, but no row,
 * history, run or message does. Only the run that holds its subscription's turn changes them.
 */
final class SubscriptionSecrets {
    private final PlainJournal journal;

    /**
     * The secrets of one subscription.
     *
     * @param step the idempotency key of the step that generated the current secret
     */
    record Keys(String current, @Nullable String previous, Instant previousUntil, String step) {
        /** Returns the secrets to sign with at this time, the current one first. */
        List<String> valid(Instant now) {
            return previous != null && now.isBefore(previousUntil) ? List.of(current, previous) : List.of(current);
        }

        @Override
        public String toString() {
            return "Keys";
        }
    }

    SubscriptionSecrets(PlainJournal journal) {
        this.journal = journal;
    }

    private DocumentVersions<Keys> versions(String subscription) {
        return new DocumentVersions<>(journal, JournalName.SUBSCRIPTION.of(subscription), Keys.class);
    }

    Optional<Keys> of(String subscription) {
        return versions(subscription).value();
    }

    /** Generates the first or the next secret, at most once per step. */
    void renew(String subscription, Duration overlap, String step, Instant now) {
        var versions = versions(subscription);
        var stored = versions.current();
        var before = stored.value().orElse(null);
        if (before != null && before.step().equals(step)) {
            return;
        }
        var previous = before == null || overlap.isZero() ? null : before.current();
        var keys = new Keys(StandardSecrets.generate(), previous, now.plus(overlap), step);
        versions.write(stored.number() + 1, keys);
        versions.deleteUpTo(stored.number());
    }

    void delete(String subscription) {
        var versions = versions(subscription);
        versions.deleteUpTo(versions.highest());
    }
}

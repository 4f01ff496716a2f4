package kontor.node.webhook;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kontor.connectors.webhook.StandardSecrets;
import kontor.kernel.message.Wire;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.Journals;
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

    private static String name(String subscription) {
        return "kontor|subscription|" + subscription;
    }

    Optional<Keys> of(String subscription) {
        // An older entry is left only by a crash during a rotation.
        var entries = await(journal.read(name(subscription), 1, Long.MAX_VALUE, 100));
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of(Wire.read(entries.getLast().payload().bytes(), Keys.class));
    }

    /** Generates the first or the next secret, at most once per step. */
    void renew(String subscription, Duration overlap, String step, Instant now) {
        var name = name(subscription);
        long highest = await(journal.highest(name));
        var before = of(subscription).orElse(null);
        if (before != null && before.step().equals(step)) {
            return;
        }
        var previous = before == null || overlap.isZero() ? null : before.current();
        var keys = new Keys(StandardSecrets.generate(), previous, now.plus(overlap), step);
        Journals.append(journal, name, highest + 1, Wire.write(keys, Keys.class));
        if (highest > 0) {
            await(journal.delete(name, highest));
        }
    }

    void delete(String subscription) {
        var name = name(subscription);
        await(journal.delete(name, await(journal.highest(name))));
    }
}

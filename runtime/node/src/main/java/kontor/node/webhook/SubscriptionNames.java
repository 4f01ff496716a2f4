package kontor.node.webhook;

import static kontor.kernel.port.Futures.await;

import java.util.function.UnaryOperator;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Model;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.PartnerNames;
import kontor.kernel.release.SubscriptionsCheck;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.Journals;

/** Stores the {@link PartnerNames} of subscriptions in the store's journal. All calls block. */
public final class SubscriptionNames {
    private final PlainJournal journal;

    private record Version(long number, PartnerNames names) {}

    public SubscriptionNames(PlainJournal journal) {
        this.journal = journal;
    }

    private static String name(String subscription) {
        return "kontor|subscription-names|" + subscription;
    }

    private Version last(String subscription) {
        long highest = await(journal.highest(name(subscription)));
        var entries = await(journal.read(name(subscription), Math.max(1, highest), Long.MAX_VALUE, 100));
        return entries.isEmpty()
                ? new Version(highest, PartnerNames.CURRENT)
                : new Version(
                        entries.getLast().sequence(),
                        Wire.read(entries.getLast().payload().bytes(), PartnerNames.class));
    }

    PartnerNames of(String subscription) {
        return last(subscription).names();
    }

    /** Pins the names of all subscriptions, before a model replaces the store's newest release. */
    public void keep(Inventory store, Model model) {
        var newest = store.catalog().newest();
        if (newest.isEmpty() || model.lineage().parts().isEmpty()) {
            return;
        }
        var before = store.manifest(newest.get().id());
        SubscriptionsCheck.patterns(model, store)
                .forEach((subscription, patterns) ->
                        update(subscription, names -> names.across(before, model, patterns)));
    }

    private void update(String subscription, UnaryOperator<PartnerNames> change) {
        while (true) {
            var last = last(subscription);
            var next = change.apply(last.names());
            if (next.equals(last.names())
                    || Journals.tryAppend(
                            journal, name(subscription), last.number() + 1, Wire.write(next, PartnerNames.class))) {
                return;
            }
        }
    }

    void delete(String subscription) {
        long last = last(subscription).number();
        if (last > 0) {
            await(journal.delete(name(subscription), last));
        }
    }
}

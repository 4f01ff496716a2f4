package kontor.node.webhook;

import kontor.kernel.model.Model;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.PartnerNames;
import kontor.kernel.release.SubscriptionsCheck;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;

/** Stores the {@link PartnerNames} of subscriptions in the store's journal. All calls block. */
public final class SubscriptionNames {
    private final PlainJournal journal;

    public SubscriptionNames(PlainJournal journal) {
        this.journal = journal;
    }

    private JournalDocument<PartnerNames> document(String subscription) {
        return new JournalDocument<>(
                journal, JournalName.SUBSCRIPTION_NAMES.of(subscription), PartnerNames.class, PartnerNames.CURRENT);
    }

    PartnerNames of(String subscription) {
        return document(subscription).read();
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
                        document(subscription).update(names -> names.across(before, model, patterns)));
    }

    void delete(String subscription) {
        document(subscription).delete();
    }
}

package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.Layout;
import kontor.kernel.personal.PendingErasure;
import kontor.kernel.personal.Persons;
import kontor.kernel.port.Store;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;

/** Forgets one person, and checks whether their history still has unencrypted personal values. Blocks. */
final class Forgetting {
    private static final int PAGE = 500;

    private final Store encrypting;
    private final JournalStore store;
    private final Model model;
    private final Seals seals;

    Forgetting(Store encrypting, JournalStore store, Model model, Seals seals) {
        this.encrypting = encrypting;
        this.store = store;
        this.model = model;
        this.seals = seals;
    }

    Outcome forget(NounModel noun, String id) {
        var keys = seals.keys();
        var person = Persons.of(noun, id);
        var name = keys.spent().currentKey(person);
        // A person may appear only in messages, and an entity that names no person has a key of its own.
        var hasKey = keys.stored().has(name) || keys.isForgotten(person);
        if (!hasKey && !model.personal().isPerson(noun)) {
            return Erasure.noPerson(model.personal(), noun);
        }
        var stored = await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
        if (!hasKey && stored.version() == 0) {
            return Erasure.unknown(noun, id);
        }
        var layout = model.personal().ofNoun(noun.name());
        var claims = layout == null ? List.<Store.Claim>of() : claims(noun, layout, id, stored);
        if (!keys.isForgotten(name)) {
            keys.settings().requireOwner().run();
            keys.spent().mark(name, false);
            for (var other : new RefusedSignups(store, noun, id).persons()) {
                var key = keys.spent().currentKey(other);
                if (keys.stored().has(key) && !keys.isForgotten(key)) {
                    keys.spent().mark(key, true);
                    keys.link(name, key);
                }
            }
        }
        keys.forget(name);
        // If a crash leaves a claim behind here, it is released when another entity claims its value.
        claims.forEach(claim -> await(encrypting.release(claim)));
        long plain = layout == null ? 0 : lastPlainVersion(noun, layout, id);
        var outcome = plain == 0
                ? Outcome.done()
                : new Outcome.Refused(
                        Code.PLAIN_VALUES_REMAIN,
                        "the key of " + noun.name() + " '" + id + "' is destroyed, but its history up to version "
                                + plain
                                + " has values from before they were @Personal, which are not encrypted and remain. To be rid of"
                                + " them, delete the entity, then export the rows and import them into a new store");
        return PendingErasure.addTo(outcome, keys.pendingOf(name));
    }

    private List<Store.Claim> claims(NounModel noun, Layout layout, String id, EntityState stored) {
        try {
            return UniqueValues.held(noun, new Unsealer(seals).entity(noun, stored)).stream()
                    .filter(value -> layout.covers(value.field())
                            && stored.state() != null
                            // A value from before the field was personal remains, and so must its claim.
                            && seals.isSealed(stored.state().path(value.field()).textValue())
                            && Persons.of(noun, id).equals(layout.personOf(value.field(), stored.state())))
                    .map(value -> UniqueValues.claim(noun, id, value, Long.MAX_VALUE))
                    .toList();
        } catch (KontorException e) {
            // A person whose key is lost can be forgotten, which makes their rows readable again.
            if (Code.PERSON_KEY_MISSING.is(e.code())) {
                return List.of();
            }
            throw e;
        }
    }

    private long lastPlainVersion(NounModel noun, Layout layout, String id) {
        long last = 0;
        var page = await(store.history(noun.name(), id, 0, PAGE));
        while (!page.isEmpty()) {
            for (var event : page) {
                last = hasPlainValue(layout, id, event) ? event.version() : last;
            }
            page = await(store.history(noun.name(), id, page.getLast().version(), PAGE));
        }
        return last;
    }

    private boolean hasPlainValue(Layout layout, String id, EntityEvent event) {
        var found = new AtomicBoolean();
        layout.forEach(event.change().deepCopy().put("id", id), null, (_, value) -> {
            if (!seals.isSealed(value.textValue()) && !Erasure.isBlank(value)) {
                found.set(true);
            }
        });
        return found.get();
    }
}

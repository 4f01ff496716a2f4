package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import kontor.kernel.backend.DuplicateValues;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.port.Store;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the personal fields of a release with those that the store has had. All calls block. */
final class PersonalFields {
    private static final Logger LOG = LoggerFactory.getLogger(PersonalFields.class);
    private static final String UNIQUE = " unique";

    private final JournalStore store;
    private final Model model;
    private final Seals seals;
    private final Set<String> before;

    PersonalFields(JournalStore store, Model model, Seals seals) {
        this.store = store;
        this.model = model;
        this.seals = seals;
        this.before = seals.keys().registry().fields();
    }

    private static String name(NounModel noun, FieldShape field) {
        return noun.firstName() + "." + field.names().getFirst();
    }

    private boolean isPersonal(NounModel noun, FieldShape field) {
        var layout = model.personal().ofNoun(noun.name());
        return layout != null && layout.covers(field.name());
    }

    /** Refuses (KON-1722) a release that would mistake encrypted values for plain ones. */
    void refuseUnmarked() {
        for (var noun : model.nouns()) {
            for (var field : noun.fields()) {
                if (before.contains(name(noun, field))
                        && !isPersonal(noun, field)
                        && hasValue(noun, field, value -> !seals.namesIn(value).isEmpty())) {
                    throw new KontorException(
                            Code.PERSONAL_REMOVED,
                            noun.name() + "." + field.name()
                                    + " has encrypted values, but is not personal in this release; "
                                    + (PersonalData.holdsCopies(noun)
                                            ? "load the vocabulary that has the @Personal components"
                                            : "keep its @Personal, or copy the values into a new component"));
                }
            }
        }
    }

    private boolean hasValue(NounModel noun, FieldShape field, Predicate<JsonNode> test) {
        var tables = await(store.storedNouns());
        var table = noun.names().stream().filter(tables::contains).findFirst().orElse(null);
        String cursor = null;
        while (table != null) {
            var page = await(store.storedRows(table, cursor));
            for (var row : page.items()) {
                if (field.names().stream().anyMatch(name -> row.hasNonNull(name) && test.test(row.get(name)))) {
                    return true;
                }
            }
            cursor = page.cursor();
            table = cursor == null ? null : table;
        }
        return false;
    }

    /**
     * Records the release's personal fields, and claims the values of those that have become unique. The tables must already be migrated
     * to the release.
     */
    void adopt(Store encrypting) {
        var next = new TreeSet<>(before);
        for (var noun : model.nouns()) {
            var newlyUnique = new HashSet<String>();
            for (var field : noun.fields()) {
                var name = name(noun, field);
                next.removeAll(Set.of(name, name + UNIQUE));
                if (isPersonal(noun, field)) {
                    next.add(name);
                    warn(noun, field);
                    if (field.unique() && next.add(name + UNIQUE) && !before.contains(name + UNIQUE)) {
                        newlyUnique.add(field.name());
                    }
                }
            }
            claim(noun, newlyUnique, encrypting);
        }
        seals.keys().registry().recordFields(next);
    }

    private void warn(NounModel noun, FieldShape field) {
        if (before.contains(name(noun, field))) {
            return;
        }
        if (field.indexed() && !PersonalData.holdsCopies(noun)) {
            LOG.warn(
                    "{}.{} is personal, so it has no index: a condition on it reads every row",
                    noun.name(),
                    field.name());
        }
        if (hasValue(noun, field, value -> seals.namesIn(value).isEmpty())) {
            LOG.warn(
                    "{}.{} has values from before it was personal. They are not encrypted, and erasure does not"
                            + " remove them; see docs/personal-data.md",
                    noun.name(),
                    field.name());
        }
    }

    private void claim(NounModel noun, Set<String> fields, Store encrypting) {
        var layout = model.personal().ofNoun(noun.name());
        if (layout == null || fields.isEmpty()) {
            return;
        }
        var duplicates = new DuplicateValues(store::claim);
        new PersonalRows(store, noun, layout, seals).scan(Filter.EVERY, rows -> {
            for (var row : rows) {
                UniqueValues.held(noun, row.entity()).stream()
                        .filter(value -> fields.contains(value.field()))
                        .map(value -> UniqueValues.claim(
                                noun, row.id(), value, row.entity().version()))
                        .forEach(claim -> await(encrypting.claim(claim)).ifPresent(owner -> {
                            LOG.warn(
                                    "{} '{}' and '{}' have the same {}, which is unique; change one of the two",
                                    noun.name(),
                                    row.id(),
                                    owner,
                                    claim.field());
                            await(duplicates.add(digested(seals.keys(), noun, claim)));
                        }));
            }
            return true;
        });
    }

    /** Returns the claim of a personal value as it is stored. */
    static Store.Claim digested(KeyCache keys, NounModel noun, Store.Claim claim) {
        var digest = keys.stored().digest(noun.firstName() + "\u0000" + claim.value());
        return new Store.Claim(claim.noun(), claim.field(), digest, claim.id(), claim.version());
    }
}

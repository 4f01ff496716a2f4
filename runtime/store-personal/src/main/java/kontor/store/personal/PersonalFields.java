package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import kontor.kernel.backend.DuplicateValues;
import kontor.kernel.backend.Parallel;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.personal.Persons;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.advice.Indexing;
import kontor.store.advice.WastefulQueries;
import kontor.store.journal.JournalStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the personal fields of a release with those that the store has had. All calls block. */
final class PersonalFields {
    private static final Logger LOG = LoggerFactory.getLogger(PersonalFields.class);
    private static final String UNIQUE = " unique";
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);
    private static final int LOGGED_PAGES = 20;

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
     *
     * @param namesClaimants whether the store's claims can be used for lookups
     * @param hasOtherWriters whether another release, which makes no such claims, may still write a noun's rows
     */
    void adopt(boolean namesClaimants, Predicate<NounModel> hasOtherWriters) {
        var next = new TreeSet<>(before);
        var began = Instant.now().minus(MAX_CLOCK_SKEW).truncatedTo(ChronoUnit.SECONDS);
        for (var noun : model.nouns()) {
            for (var field : noun.fields()) {
                var name = name(noun, field);
                var claimed = new FieldClaims(noun, field);
                next.removeAll(Set.of(name, name + UNIQUE));
                next.removeIf(entry -> entry.startsWith(claimed.prefix()));
                if (isPersonal(noun, field)) {
                    next.add(name);
                    warn(noun, field);
                }
                if (isPersonal(noun, field) && field.unique()) {
                    var until = claimed.completeUntil(before).filter(_ -> before.contains(name + UNIQUE));
                    if (namesClaimants && (until.isPresent() || claimAll(claimed))) {
                        next.add(claimed.entry(until.orElse(hasOtherWriters.test(noun) ? began : Instant.MAX)));
                    } else if (!before.contains(name + UNIQUE)) {
                        claim(claimed, Filter.EVERY);
                    }
                    next.add(name + UNIQUE);
                }
            }
        }
        seals.keys().registry().recordFields(next);
    }

    /** Claims the values that another release has written during and after {@link #adopt}. It must have stopped writing. */
    void completeClaims() {
        var next = new TreeSet<>(before);
        for (var noun : model.nouns()) {
            for (var field : noun.fields()) {
                var claimed = new FieldClaims(noun, field);
                if (isPersonal(noun, field) && field.unique()) {
                    claimed.completeUntil(before).filter(Instant.MAX::isAfter).ifPresent(until -> {
                        claim(claimed, FieldClaims.writtenSince(until));
                        next.remove(claimed.entry(until));
                        next.add(claimed.entry(Instant.MAX));
                    });
                }
            }
        }
        seals.keys().registry().replaceFields(before, next);
    }

    private void warn(NounModel noun, FieldShape field) {
        if (before.contains(name(noun, field))) {
            return;
        }
        if (field.indexed() && !field.unique() && !PersonalData.holdsCopies(noun)) {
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

    // A lost key must not keep the node from starting: its person could then not be erased.
    private boolean claimAll(FieldClaims claimed) {
        var name = name(claimed.noun(), claimed.field());
        try {
            claim(claimed, Filter.EVERY);
            return true;
        } catch (KontorException e) {
            if (!Code.PERSON_KEY_MISSING.is(e.code()) || !before.contains(name + UNIQUE)) {
                throw e;
            }
            LOG.warn("a condition on {} reads every row until the next start: {}", name, e.toString());
            return false;
        }
    }

    private void claim(FieldClaims claimed, Filter where) {
        var noun = claimed.noun();
        var field = claimed.field();
        var layout = Objects.requireNonNull(model.personal().ofNoun(noun.name()), "the field is personal");
        var duplicates = new DuplicateValues(store::claim);
        var pages = new AtomicLong();
        new PersonalRows(store, noun, layout, seals, new WastefulQueries(Indexing.SORTED)).scan(where, rows -> {
            var claims = rows.stream()
                    .filter(row ->
                            !Matching.at(row.entity().state(), field.name()).isNull() && !isErased(claimed, row))
                    .map(row -> claimed.claim(
                            seals.keys(),
                            row.id(),
                            Matching.at(row.entity().state(), field.name()),
                            row.entity().version()))
                    .toList();
            var owners = await(Parallel.all(claims, Parallel.GENTLY, store::claimant));
            for (int i = 0; i < claims.size(); i++) {
                if (!owners.get(i).equals(Optional.of(claims.get(i).id()))) {
                    claim(claims.get(i), duplicates);
                }
            }
            if (pages.incrementAndGet() % LOGGED_PAGES == 0 && !rows.isEmpty()) {
                LOG.info(
                        "the values of {}.{} are claimed up to '{}'",
                        noun.name(),
                        field.name(),
                        rows.getLast().id());
            }
            return true;
        });
    }

    private boolean isErased(FieldClaims claimed, EntityRow row) {
        return Matching.at(row.entity().state(), claimed.field().name()).equals(claimed.erased())
                && seals.keys().isKnownAsForgotten(Persons.of(claimed.noun(), row.id()));
    }

    private void claim(Store.Claim claim, DuplicateValues duplicates) {
        await(store.claim(claim)).ifPresent(owner -> {
            LOG.warn(
                    "{} '{}' and '{}' have the same {}, which is unique; change one of the two",
                    claim.noun(),
                    claim.id(),
                    owner,
                    claim.field());
            await(duplicates.add(claim));
        });
    }
}

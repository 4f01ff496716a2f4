package kontor.store.personal;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.MailAddress;
import kontor.kernel.where.Matching;
import kontor.sdk.Indexed;
import kontor.sdk.Personal;
import kontor.sdk.Unique;
import kontor.sdk.Was;
import kontor.sdk.words.Condition.Operator;
import kontor.testkit.contract.StoreFixtures;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Conditions on unique personal fields give the answers of a scan, and read only the rows that have the values. */
final class PersonalLookupTest extends Members {
    private static final String SEVENTH = "{'email':'M7@example.com'}";

    public record Loose(
            String id,
            @Personal @Nullable String email,
            @Personal long number,
            @Indexed String club) {}

    public record Plain(
            String id,
            @Unique @Nullable String email,
            long number,
            @Indexed String club) {}

    public record Renamed(
            String id,
            @Was("email") @Personal @Unique @Nullable String mail,
            @Personal @Unique long number,
            @Indexed String club) {}

    private PersonalStore filled(Model model) {
        var store = start(model);
        for (int i = 1; i <= 20; i++) {
            join(store, model, new Member("m" + i, "M" + i + "@example.com", i, "c" + i % 10), 1);
        }
        return store;
    }

    private static NounModel noun(Model model) {
        return Objects.requireNonNull(model.noun("Member"));
    }

    private static Filter where(Model model, String json) {
        return Filters.parse(Json.parse(json.replace("'", "\"")), noun(model));
    }

    private int read(PersonalStore store, String json) {
        return read(store, CLUB, where(CLUB, json));
    }

    /** Compares each kind of query with a scan, and returns the most rows that one of them has read at once. */
    private int read(PersonalStore store, Model model, Filter where) {
        var rows = await(store.rows("Member", Filter.EVERY, List.of(), 100, null)).items().stream()
                .filter(row -> Matching.test(where, noun(model), row.id(), row.entity()))
                .toList();
        var most = new AtomicInteger();
        watcher = (call, result) -> {
            if (call.equals("rows") && await((CompletionStage<?>) result) instanceof Page<?> page) {
                most.accumulateAndGet(page.items().size(), Math::max);
            }
        };
        var paged = new ArrayList<EntityRow>();
        String cursor = null;
        do {
            var page = await(store.rows("Member", where, List.of(), 2, cursor));
            paged.addAll(page.items());
            cursor = page.cursor();
        } while (cursor != null);
        assertThat(paged).as("%s", where).isEqualTo(rows);
        assertThat(await(store.ids("Member", where, null, 100)))
                .isEqualTo(rows.stream().map(EntityRow::id).toList());
        assertThat(await(store.count("Member", where))).isEqualTo(rows.size());
        var sums =
                await(store.aggregate("Member", where, new Aggregation(Aggregation.Function.SUM, "number", "id"), 100));
        assertThat(sums).hasSameSizeAs(rows);
        return most.get();
    }

    @Test
    void anEqualityIsALookupWhereverItStands() {
        try (var store = filled(CLUB)) {
            assertThat(read(store, SEVENTH)).isEqualTo(1);
            assertThat(read(store, "{'email':'m7@example.com'}")).isEqualTo(1);
            assertThat(read(store, "{'email':'nobody@example.com'}")).isZero();
            assertThat(read(store, "{'number':{'$in':[1,2,3,99]}}")).isEqualTo(3);
            assertThat(read(store, "{'number':7,'club':'c8'}")).isZero();
            assertThat(read(store, "{'$or':[{'number':7},{'club':'c8','number':{'$gt':9}}]}"))
                    .isEqualTo(3);
            assertThat(read(store, CLUB, new Filter.Not(where(CLUB, "{'$or':[{'number':{'$ne':7}},{'club':'c1'}]}"))))
                    .isEqualTo(1);
            assertThat(read(store, CLUB, new Filter.Not(where(CLUB, "{'number':7,'club':'c7'}"))))
                    .isEqualTo(20);
            assertThat(read(store, CLUB, new Filter.Compare("email", Operator.EQ, new MailAddress("m7@EXAMPLE.com"))))
                    .isEqualTo(1);
        }
    }

    @Test
    void anErasedPersonIsFoundOnlyByWhatTheirRowShows() {
        try (var store = filled(CLUB)) {
            await(store.forget("Member", "m7"));
            assertThat(read(store, SEVENTH)).isZero();
            assertThat(read(store, "{'email':null}")).isEqualTo(20);
            assertThat(read(store, "{'number':0}")).isEqualTo(20);
        }
    }

    @Test
    void aValueFromBeforeEncryptionIsFoundEvenAfterAnErasure() {
        filled(model(Plain.class)).close();
        try (var store = start(CLUB)) {
            await(store.forget("Member", "m7"));
            assertThat(read(store, SEVENTH)).isEqualTo(1);
        }
    }

    @Test
    void aRenameAndANewMasterKeyKeepTheLookup() {
        filled(CLUB).close();
        var renamed = model(Renamed.class);
        var keys = new PersonalSettings(settings().keys(), List.of("k".repeat(32)));
        try (var store = adopting(renamed, PersonalStore.ofNode(open("data"), keys))) {
            assertThat(read(store, renamed, where(renamed, "{'mail':'M7@example.com'}")))
                    .isEqualTo(1);
        }
    }

    @Test
    void rowsAreFoundWhileTheirFieldBecomesUniqueAndThePreviousReleaseStillWrites() {
        var loose = model(Loose.class);
        try (var store = filled(loose)) {
            join(store, loose, new Member("twin", "M7@example.com", 21, "c"), 1);
            var meanwhile = new CopyOnWriteArrayList<Long>();
            watcher = (call, _) -> {
                if (call.equals("claim") && meanwhile.isEmpty()) {
                    meanwhile.add(await(store.count("Member", where(CLUB, SEVENTH))));
                }
            };
            store.adopt(CLUB);
            assertThat(meanwhile).containsExactly(2L);

            store.completeClaims(Instant.now());
            long now = Duration.between(StoreFixtures.at(0), Instant.now()).toSeconds();
            join(store, loose, new Member("late", "late@example.com", 22, "c"), now);
            assertThat(read(store, "{'number':22}")).isEqualTo(1);

            store.completeClaims(Instant.now().plusSeconds(3_600));
            assertThat(read(store, "{'number':22}")).isEqualTo(1);
            assertThat(read(store, SEVENTH)).isEqualTo(2);
        }
    }
}

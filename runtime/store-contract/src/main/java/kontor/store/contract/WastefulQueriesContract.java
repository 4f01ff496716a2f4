package kontor.store.contract;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.Indexed;
import kontor.sdk.Personal;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.store.advice.WastefulQueries;
import kontor.store.journal.JournalStore;
import kontor.store.personal.PersonalSettings;
import kontor.store.personal.PersonalStore;
import kontor.testkit.contract.StoreFixtures;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store logs the queries that read far more rows than they return, and only those. */
@ApiStatus.Internal
public abstract class WastefulQueriesContract {
    private static final int ROWS = 2_000;
    private static final Model MODEL = ModelBuilder.build(List.of(new Words()), List.of(), _ -> "");
    private static final NounModel PARCEL = Objects.requireNonNull(MODEL.noun("Parcel"));
    private static final Aggregation FEES = new Aggregation(Aggregation.Function.SUM, "fee", "depot");

    /** A noun with and without indexes. */
    public record Parcel(
            String id,
            @Indexed String depot,
            @Indexed String code,
            String label,
            long weight,
            BigDecimal fee,
            @Personal @Nullable String name) {}

    private static final class Words implements Index {
        @Override
        public List<Noun<?>> nouns() {
            return List.of(new Noun<>("Parcel", Parcel.class));
        }

        @Override
        public List<Verb<?>> verbs() {
            return List.of();
        }
    }

    /** Opens an empty store, which may use this folder. */
    protected abstract JournalStore empty(Path folder);

    /** Passes on what is logged under this name from now on. */
    protected abstract void listen(String logger, Consumer<String> lines);

    /** Whether the database sorts by its indexes and adds up rows. */
    protected boolean isSql() {
        return true;
    }

    private static Filter where(String json) {
        return Filters.parse(Json.parse(json.replace('\'', '"')), PARCEL);
    }

    @Test
    void eachWastefulFormIsLoggedOnceWithItsAdviceAndWithoutValues(@TempDir Path folder) {
        var lines = new CopyOnWriteArrayList<String>();
        listen(WastefulQueries.class.getName(), line -> {
            if (line.startsWith("KON-3478 a query of Parcel")) {
                lines.add(line);
            }
        });
        try (var store = PersonalStore.ofNode(
                empty(folder.resolve("data")), new PersonalSettings(folder.resolve("keys"), List.of()))) {
            store.adopt(MODEL);
            fill(store, 0, 400);
            askWastefully(store, 1);
            fill(store, 400, ROWS);
            askCheaply(store);
            assertThat(lines).isEmpty();

            askWastefully(store, 2);
            askWastefully(store.forPeople(), 3);
        }

        assertThat(lines)
                .noneMatch(line -> line.contains("secret"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("Add @Indexed to Parcel.label"),
                        line -> assertThat(line).contains("Add @Indexed to Parcel.weight"),
                        line -> assertThat(line).contains("Add @Indexed to Parcel.fee"),
                        line -> assertThat(line)
                                .contains("No index can help with code $contains")
                                .doesNotContain("Add"),
                        line -> assertThat(line)
                                .contains(
                                        isSql()
                                                ? "Add @IndexedBy({\"depot\", \"weight\"})"
                                                : "No index can help with the sort by weight"),
                        line -> assertThat(line)
                                .contains("all rows; sorted by label", isSql() ? "Add @Indexed" : "No index"),
                        line -> assertThat(line).contains("name $eq", "@Personal"));
    }

    private static void askWastefully(Store store, int value) {
        await(store.rows("Parcel", where("{'label':'secret" + value + "'}"), List.of(), 10, null));
        await(store.count("Parcel", where("{'weight':{'$lt':" + value + "}}")));
        await(store.aggregate("Parcel", where("{'fee':" + value + "}"), FEES, 10));
        await(store.ids("Parcel", where("{'code':{'$contains':'secret'}}"), null, 10));
        await(store.rows("Parcel", where("{'depot':'north'}"), Filters.sorts("-weight", PARCEL), 5, null));
        await(store.rows("Parcel", Filter.EVERY, Filters.sorts("label", PARCEL), 5, null));
        await(store.count("Parcel", where("{'name':'secret'}")));
    }

    private void askCheaply(Store store) {
        for (var json : List.of(
                "{}",
                "{'depot':'north'}",
                "{'weight':{'$gt':5}}",
                "{'code':'c7','weight':7}",
                "{'code':'c7','name':'a'}")) {
            await(store.rows("Parcel", where(json), List.of(), 5, null));
            await(store.ids("Parcel", where(json), null, 5));
            await(store.count("Parcel", where(json)));
            await(store.aggregate("Parcel", where(json), FEES, 10));
        }
        var parts = new ArrayList<Subtotal>();
        var daily = new Breakdown(
                List.of(new Breakdown.Key("createdAt", ZoneId.of("Asia/Kathmandu"))),
                List.of(new Breakdown.Measure(Breakdown.Kind.SUM, "fee")));
        await(store.subtotals("Parcel", Filter.EVERY, daily, parts::add));
        assertThat(parts).hasSize(isSql() ? 1 : ROWS);
    }

    private static void fill(Store store, int from, int to) {
        IntStream.range(from, to)
                .mapToObj(i -> {
                    var fields = Json.object()
                            .put("id", "p" + i)
                            .put("depot", "north")
                            .put("code", "c" + i)
                            .put("label", "secret" + i)
                            .put("weight", i)
                            .put("fee", BigDecimal.valueOf(i, 2));
                    return store.write(StoreFixtures.stored(
                            PARCEL, "p" + i, EntityState.NONE, new EntityCommand.Create(fields), i));
                })
                .toList()
                .forEach(Futures::await);
    }
}

package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.noun;
import static kontor.testkit.contract.StoreFixtures.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.Default;
import kontor.sdk.Indexed;
import kontor.sdk.Unique;
import kontor.sdk.Was;
import kontor.sdk.words.Condition.Operator;
import kontor.sdk.words.Noun;
import kontor.store.sql.RowQuery;
import kontor.store.sql.Sql;
import kontor.testkit.contract.StoreFixtures;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of nouns under releases, and with the names and values that PostgreSQL has limits for. */
@Tag("slow")
final class NounTablesTest {
    private final PostgresSettings settings = Schemas.fresh();

    record First(String id, @Nullable String mail, @Nullable Integer price) {}

    record Second(
            String id,
            @Was("mail") @Unique @Nullable String address,
            @Indexed @Nullable BigDecimal price,
            @Default("de") String language,
            @Nullable String note) {}

    record Odd(
            String id,
            @Indexed @Nullable String aFieldWhoseNameIsLongerThanTheSixtyThreeBytesThatPostgresKeepsOfOne1,
            @Indexed @Nullable String aFieldWhoseNameIsLongerThanTheSixtyThreeBytesThatPostgresKeepsOfOne2,
            @Nullable String xmin,
            @Nullable String select,
            @Nullable String _version) {}

    private static Stored create(NounModel noun, String id, ObjectNode fields) {
        return stored(noun, id, EntityState.NONE, new EntityCommand.Create(fields.put("id", id)), 1);
    }

    private static void update(Store store, NounModel noun, String id, ObjectNode fields) {
        var before = await(store.entity(noun.name(), id)).orElseThrow();
        long now =
                Math.max(2, Duration.between(StoreFixtures.START, Instant.now()).toSeconds());
        var next = stored(
                noun,
                id,
                before,
                new EntityCommand.Put(before.state().deepCopy().setAll(fields)),
                now);
        long epoch = await(store.own(next.shard()));
        await(store.write(
                new Stored(noun.name(), id, next.shard(), epoch, next.event(), before, next.after(), List.of())));
    }

    private static List<String> ids(Store store, NounModel noun, JsonNode where, String sort) {
        var ids = new ArrayList<String>();
        String cursor = null;
        do {
            var page = await(store.rows(noun.name(), Filters.parse(where, noun), Filters.sorts(sort, noun), 2, cursor));
            page.items().forEach(row -> ids.add(row.id()));
            cursor = page.cursor();
        } while (cursor != null);
        return ids;
    }

    private static ObjectNode where(String field, String operator, Object value) {
        return Json.object().set(field, Json.object().set(operator, Json.of(value)));
    }

    @Test
    void aReleaseChangesATableWhileANodeWithThePreviousOneWrites() {
        var first = noun("Client", First.class);
        var renamed = noun("Customer", Second.class);
        var second =
                new NounModel("Customer", renamed.noun(), renamed.shape(), false, "", List.of("Client", "Customer"));
        try (var old = Schemas.open(settings, first)) {
            await(old.write(
                    create(first, "a", Json.object().put("mail", "a@x.ch").put("price", 5))));
            try (var next = Schemas.open(settings, second)) {
                assertThat(ids(next, second, Json.parse("{\"price\":5,\"language\":\"de\"}"), ""))
                        .containsExactly("a");
                update(next, second, "a", Json.object().put("note", "kept"));
                update(old, first, "a", Json.object().put("price", 7));

                next.refill(Instant.EPOCH);

                assertThat(await(next.entity("Customer", "a")).orElseThrow().state())
                        .hasToString(
                                "{\"id\":\"a\",\"address\":\"a@x.ch\",\"price\":7,\"language\":\"de\",\"note\":\"kept\"}");
                assertThat(await(next.claimant(new Claim("Customer", "address", "a@x.ch", "", 0))))
                        .contains("a");
                assertThat(await(next.storedNouns())).containsExactly("Client");
            }
        }
    }

    @Test
    void longAndReservedNamesGetColumnsOfTheirOwn() {
        var odd = noun("A" + "VeryLongName".repeat(8), Odd.class);
        var fields = Json.object();
        odd.fields().forEach(field -> fields.put(field.name(), field.name()));
        try (var store = Schemas.open(settings, odd)) {
            await(store.write(create(odd, "a", fields)));
        }
        try (var store = Schemas.open(settings, odd)) {
            assertThat(ids(store, odd, fields, "")).containsExactly("a");
            assertThat(await(store.verify(_ -> {}))).isEmpty();
        }
    }

    @Test
    void textsThatDifferOnlyBeyondWhatAnIndexHoldsAreFoundAndSorted() {
        var stem = new Random(1)
                .ints(5_000, 0x4e00, 0x9fff)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        var names = Map.of("a", stem + "3", "b", stem + "1", "c", stem + "2", "d", stem, "e", "Z", "f", "a");
        try (var store = Schemas.open(settings, THING)) {
            names.forEach((id, name) ->
                    await(store.write(create(THING, id, Json.object().put("name", name)))));

            assertThat(ids(store, THING, Json.object(), "name")).containsExactly("e", "f", "d", "b", "c", "a");
            assertThat(ids(store, THING, where("name", "$gt", stem + "1"), "-name"))
                    .containsExactly("a", "c");
            assertThat(ids(store, THING, where("name", "$lt", stem + "2"), "")).containsExactly("b", "d", "e", "f");
            assertThat(ids(store, THING, where("name", "$in", List.of(stem + "2", "Z")), ""))
                    .containsExactly("c", "e");
            assertThat(ids(store, THING, Json.object().put("name", stem), "")).containsExactly("d");
        }
    }

    @Test
    void zeroesAndHalfCharactersSurviveInIdsFieldsAndJson() {
        var text = "a\0b\1\ud7ff\ud83d";
        var fields = StoreFixtures.thing("{'id':'t'}").put("name", text);
        fields.putObject("anything").put(text, text);
        var written = create(THING, "id\0", fields);
        try (var store = Schemas.open(settings, THING)) {
            await(store.write(written));

            assertThat(await(store.entity("Thing", "id\0"))).contains(written.after());
            var name = new Filter.Compare("name", Operator.CONTAINS, Json.of("\0b"));
            var inner = new Filter.Compare(
                    "anything." + text, Operator.EQ, written.after().state().get("name"));
            assertThat(await(store.ids("Thing", new Filter.All(List.of(name, inner)), null, 9)))
                    .containsExactly("id\0");
            assertThat(await(store.verify(_ -> {}))).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"name":"x"}                                | ''         | by1_name
            {"name":{"$startsWith":"x"}}                | name       | by1_name
            {"price":{"$in":[1,2.5]}}                   | ''         | by1_price
            {"ends":{"$gt":"2026-01-01T00:00:00Z"}}     | -ends      | by1_ends
            {"createdAt":{"$lt":"2026-01-01T00:00:00Z"}}| -createdAt | created1
            """)
    void aConditionOnAnIndexedFieldIsOneOnItsIndex(String where, String sort, String index) {
        try (var database = new Database(settings, "test", 1)) {
            Tables.create(database, 1);
            var nouns = new Catalog(database, true);
            nouns.migrate(List.of(THING));
            var query = RowQuery.keys(
                    new PostgresDialect(nouns.get("Thing")),
                    Filters.parse(Json.parse(where), THING),
                    Filters.sorts(sort, THING),
                    null,
                    10);

            var plan = database.read(session ->
                    session.query(Sql.of("SET enable_seqscan = off; EXPLAIN ", query), row -> row.getString(1)));

            assertThat(String.join(" ", plan)).containsPattern(index + " [^>]*Index Cond: [^F]*[<=>] ");
        }
    }

    @Test
    void anEntityThatDoesNotFitIntoARowIsRefusedWithTheRemedy() {
        var fields = new ArrayList<>(List.of(FieldShape.plain("id", new Shape.Text(), true)));
        var values = Json.object();
        for (int i = 0; i < 500; i++) {
            fields.add(FieldShape.plain("text" + i, new Shape.Text(), false));
            values.put("text" + i, "twenty characters ..");
        }
        var wide = new NounModel(
                "Wide", new Noun<>("Wide", Object.class), new Shape.Struct(Object.class, fields, true), false, "");
        try (var store = Schemas.open(settings, wide)) {
            assertThatThrownBy(() -> await(store.write(create(wide, "full", values))))
                    .hasMessageContainingAll("too many values", "nested record");
            await(store.write(create(wide, "sparse", Json.object().put("text1", "fits"))));
        }
    }
}

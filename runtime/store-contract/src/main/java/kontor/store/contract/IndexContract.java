package kontor.store.contract;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.noun;
import static kontor.testkit.contract.StoreFixtures.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.backend.Cursors;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.MailAddress;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder;
import kontor.sdk.Indexed;
import kontor.sdk.IndexedBy;
import kontor.sdk.Unique;
import kontor.sdk.Was;
import kontor.sdk.words.Condition.Operator;
import kontor.sdk.words.Sort;
import kontor.store.journal.JournalStore;
import kontor.store.sql.IndexedTable;
import kontor.store.sql.PageSearch;
import kontor.store.sql.RowSearch;
import kontor.store.sql.Sql;
import kontor.store.sql.WhereSql;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a store that searches an {@link IndexedTable} finds there, and how much it reads for it. */
@ApiStatus.Internal
public abstract class IndexContract {
    private static final NounModel SALE = noun("Sale", Sale.class);
    private static final NounModel FACT = new NounModel("Sale", SALE.noun(), SALE.shape(), true, "");
    private static final List<String> FIELDS =
            List.of("id", "status", "buyer", "tenant", "date", "amount", "gift", "createdAt", "updatedAt");
    private static final List<Operator> OPERATORS =
            List.of(Operator.EQ, Operator.NE, Operator.GT, Operator.GTE, Operator.LT, Operator.LTE);

    @IndexedBy({"tenant", "date"})
    @IndexedBy({"tenant", "status", "createdAt"})
    record Sale(
            String id,
            @Indexed @Nullable String status,
            @Indexed String buyer,
            @Unique String number,
            String tenant,
            @Nullable LocalDate date,
            @Indexed long amount,
            @Indexed boolean gift) {}

    record Plain(String id, String tenant, String status) {}

    record Price(int amount, Currency currency, String note) {}

    record Reader(
            String id,
            @Nullable Locale language,
            List<Locale> others,
            @Nullable Price price,
            List<Price> prices,
            Map<Locale, String> names) {}

    @IndexedBy({"tenant", "status"})
    record Declared(String id, String tenant, String status) {}

    @IndexedBy({"firm", "status"})
    record Renamed(String id, @Was("tenant") String firm, String status) {}

    /** Some queries of a table. */
    protected interface Search {
        void in(IndexedTable table) throws SQLException;
    }

    protected abstract long seed();

    /** Opens the test's store, which is empty the first time. */
    protected abstract JournalStore open(NounModel noun);

    /** Returns about how many rows and index entries a search reads. */
    protected abstract long work(NounModel noun, Search search) throws SQLException;

    /** Returns the names of the indexes of the only noun's table. */
    protected abstract List<String> indexNames() throws SQLException;

    private static ObjectNode sale(int i) {
        return Json.object()
                .put("id", "s" + (100_000 + i))
                .put("status", i % 10 == 0 ? "open" : "paid")
                .put("buyer", (i % 2 == 0 ? "customer" : "CustomeR") + i / 10 + "@x.ch")
                .put("number", "N" + i)
                .put("tenant", "t" + i % 3)
                .put("date", LocalDate.ofEpochDay(i / 5).toString())
                .put("amount", i)
                .put("gift", false);
    }

    private static Stored created(NounModel noun, ObjectNode fields, int second) {
        return stored(noun, fields.path("id").asText(), EntityState.NONE, new EntityCommand.Create(fields), second);
    }

    private static void write(Store store, List<Stored> writes) {
        writes.stream().map(store::write).toList().forEach(written -> await(written));
    }

    private static void grow(Store store, NounModel noun, int from, int to) {
        write(
                store,
                IntStream.range(from, to)
                        .mapToObj(i -> created(noun, sale(i), i))
                        .toList());
        assertThat(await(store.count("Sale", Filter.EVERY))).isEqualTo(to);
    }

    private static Filter where(String json) {
        return Filters.parse(Json.parse(json.replace('\'', '"')), SALE);
    }

    private static Filter address(String address) {
        return new Filter.Compare("buyer", Operator.EQ, new MailAddress(address));
    }

    private static ObjectNode reader(String id, String language, String currency) {
        var price = "{'amount':5,'currency':'" + currency + "','note':'a\\u0000b'}";
        return (ObjectNode) Json.parse(
                "{'id':'%s','language':'%2$s','others':['fr','%2$s'],'price':%3$s,'prices':[%3$s],'names':{'%2$s':'x'}}"
                        .formatted(id, language, price)
                        .replace('\'', '"'));
    }

    @Test
    void aConditionFindsEverySpellingOfALocaleOrCurrency() {
        var noun = noun("Reader", Reader.class);
        var locales = List.of(
                List.of("de_DE", "de-DE", "dE-de"),
                List.of("zh_TW_#Hant", "zh-Hant-TW", "zh_HANT_TW"),
                List.of("zh_TW", "zh-tw", "ZH-TW"),
                List.of("he_IL", "iw-IL", "IW_il"),
                List.of("zh__#Hans_u-ca-chinese", "zh-Hans-u-ca-chinese", "zh_HANS_u-ca-chinese"));
        var currencies = List.of("EUR", "TWD", "USD", "ILS", "CNY");
        try (var store = open(noun)) {
            var rows = new ArrayList<ObjectNode>();
            for (int i = 0; i < 15; i++) {
                var code = currencies.get(i / 3);
                rows.add(reader(
                        "r" + i / 3 + i % 3,
                        locales.get(i / 3).get(i % 3),
                        i % 3 == 0 ? code : code.toLowerCase(Locale.ROOT)));
            }
            rows.add(reader("empty", "fr", "CHF").putNull("language").putNull("price"));
            write(store, rows.stream().map(row -> created(noun, row, 0)).toList());
            for (int i = 0; i < 15; i++) {
                var same = List.of("r" + i / 3 + 0, "r" + i / 3 + 1, "r" + i / 3 + 2);
                for (var where : equalities(reader("", locales.get(i / 3).get(i % 3), currencies.get(i / 3)))) {
                    assertThat(await(store.ids("Reader", Filters.parse(where, noun), null, 20)))
                            .as("%s", where)
                            .isEqualTo(same);
                }
            }
            assertThat(Stream.of(
                                    "{'language':{'$startsWith':'ZH_'}}",
                                    "{'language':{'$contains':'hant-'}}",
                                    "{'price':{'$in':[null]}}")
                            .map(where -> await(
                                    store.count("Reader", Filters.parse(Json.parse(where.replace('\'', '"')), noun)))))
                    .containsExactly(9L, 3L, 1L);
            assertSortsAndPathsTakeEverySpelling(store, noun);
        }
    }

    private static void assertSortsAndPathsTakeEverySpelling(Store store, NounModel noun) {
        assertThat(sorted(store, noun, "language"))
                .isEqualTo("empty r00 r01 r02 r30 r31 r32 r40 r41 r42 r10 r11 r12 r20 r21 r22");
        assertThat(sorted(store, noun, "-price.currency"))
                .isEqualTo("r20 r21 r22 r10 r11 r12 r30 r31 r32 r00 r01 r02 r40 r41 r42 empty");
        assertThat(sorted(store, noun, "-names.zh-Hant-TW")).startsWith("r10 r11 r12 empty r00");
        var named = Filters.parse(Json.object().put("names.de-de", "x"), noun);
        assertThat(await(store.ids("Reader", named, null, 20))).containsExactly("r00", "r01", "r02");
    }

    private static String sorted(Store store, NounModel noun, String sort) {
        var rows = Store.Page.all(
                cursor -> await(store.rows(noun.name(), Filter.EVERY, Filters.sorts(sort, noun), 2, cursor)));
        return String.join(" ", rows.map(Store.EntityRow::id).toList());
    }

    /** Returns conditions that each demand the locale or the currency of a row. */
    private static List<JsonNode> equalities(ObjectNode row) {
        var all = new ArrayList<String>();
        for (var field : List.of("language", "others", "price", "price.currency", "prices", "names")) {
            for (var form : List.of("{'$eq':%s}", "{'$in':[%s]}", "{'$not':{'$ne':%s}}", "{'$not':{'$nin':[%s]}}")) {
                all.add("{'" + field + "':" + form.formatted(Matching.at(row, field)) + "}");
            }
        }
        all.add("{'others':{'$contains':" + row.get("language") + "}}");
        all.add("{'prices':{'$contains':" + row.get("price") + "}}");
        return all.stream().map(where -> Json.parse(where.replace('\'', '"'))).toList();
    }

    @Test
    void aQueryReadsNoMoreOfATableThatHasGrownTenfold() throws SQLException {
        try (var store = open(SALE)) {
            grow(store, SALE, 0, 800);
            var before = costs(store, 800);
            grow(store, SALE, 800, 8_000);
            var after = costs(store, 8_000);

            assertThat(counting(SALE, where("{'number':{'$contains':'x'}}"))).isGreaterThan(4_000);
            assertSoftly(softly -> before.forEach((query, cost) ->
                    softly.assertThat(after.get(query)).as(query).isLessThan(cost * 3 / 2 + 50)));
        }
    }

    private Map<String, Long> costs(Store store, int rows) throws SQLException {
        var costs = new LinkedHashMap<String, Long>();
        var few = selective(rows);
        for (int i = 0; i < few.size(); i++) {
            costs.put("count " + i, counting(SALE, few.get(i)));
            for (var sort : List.of("", "-createdAt", "date")) {
                costs.put("list " + i + " by " + sort, paging(SALE, few.get(i), sort, null));
            }
        }
        for (var list : List.of(
                "{} ",
                "{} -amount",
                "{} -status",
                "{} gift",
                "{} -createdAt",
                "{} updatedAt",
                "{} -updatedAt",
                "{} -id",
                "{} -status,-amount",
                "{'status':'open'} ",
                "{'status':'paid'} -amount",
                "{'amount':{'$gt':3}} amount",
                "{'status':{'$in':['open','paid']}} ",
                "{'tenant':'t1'} -date",
                "{'tenant':{'$in':['t1','t2']}} -date",
                "{'tenant':'t1','status':'paid'} -createdAt",
                "{'$or':[{'status':'paid'},{'amount':10}]} ")) {
            var parts = list.split(" ", -1);
            var filter = where(parts[0]);
            int half = (int) (await(store.count("Sale", filter)) / 2);
            var cursor = await(store.rows("Sale", filter, Filters.sorts(parts[1], SALE), half, null))
                    .cursor();
            costs.put("first page of " + list, paging(SALE, filter, parts[1], null));
            costs.put("middle page of " + list, paging(SALE, filter, parts[1], cursor));
        }
        return costs;
    }

    private static List<Filter> selective(int rows) {
        var written = Stream.of(
                "{'status':'paid','buyer':'customer70@x.ch','gift':false}",
                "{'buyer':{'$startsWith':'c'},'status':'lost'}",
                "{'buyer':{'$in':['customer7@x.ch','customer9@x.ch']}}",
                "{'id':{'$in':['s100007','s100700']},'status':'paid'}",
                "{'$or':[{'buyer':'customer7@x.ch'},{'amount':5}],'gift':false}",
                "{'number':'N77','tenant':'t2'}",
                "{'amount':{'$in':" + IntStream.range(0, 150).boxed().toList() + "},'gift':true}",
                "{'status':{'$nin':['open','paid']}}",
                "{'status':null}",
                "{'tenant':'t1','date':{'$gte':'1970-02-01','$lt':'1970-02-05'}}",
                "{'status':'paid','updatedAt':{'$gt':'" + at(rows - 9) + "'}}",
                "{'status':'paid','createdAt':{'$gt':'" + at(rows - 9) + "'}}");
        var claims = new Filter.Any(List.of(address("CUSTOMER7@x.ch"), address("customer9@X.ch")));
        return Stream.concat(
                        written.map(IndexContract::where),
                        Stream.of(new Filter.All(List.of(where("{'status':'paid'}"), claims))))
                .toList();
    }

    private long counting(NounModel noun, Filter filter) throws SQLException {
        return work(
                noun,
                table -> table.keys(
                        Sql.of("SELECT count(*)", WhereSql.from(RowSearch.narrowed(table, filter), filter))));
    }

    private long paging(NounModel noun, Filter filter, String sort, @Nullable String cursor) throws SQLException {
        var sorts = Filters.sorts(sort, noun);
        var after = cursor == null ? null : Cursors.place(cursor, sorts.size());
        return work(
                noun,
                table -> PageSearch.page(
                        table,
                        filter,
                        sorts,
                        after,
                        20,
                        sql -> table.keys(sql).stream().map(String::valueOf).toList()));
    }

    @Test
    void factsAreFoundByTheirLastUpdateAlsoIfOneHasChanged() throws SQLException {
        try (var store = open(FACT)) {
            grow(store, FACT, 0, 1_000);
            var recent = where("{'updatedAt':{'$gt':'" + at(998) + "'}}");
            assertThat(counting(FACT, recent)).isLessThan(100);
            assertThat(paging(FACT, Filter.EVERY, "-updatedAt", null)).isLessThan(300);
            assertThat(await(store.ids("Sale", recent, null, 9))).containsExactly("s100999");

            var first = created(FACT, sale(0), 0);
            await(store.write(
                    stored(FACT, first.id(), first.after(), new EntityCommand.Put(sale(0).put("gift", true)), 2_000)));

            assertThat(await(store.ids("Sale", recent, null, 9))).containsExactly("s100000", "s100999");
        }
    }

    @Test
    void releasesAddAnIndexKeepItThroughARenameAndRemoveIt() throws SQLException {
        var plain = noun("Sale", Plain.class);
        // Too long for an entry of PostgreSQL's, even when it is compressed.
        var text = new String(
                IntStream.range(0, 900).map(i -> 0x20000 + i * i * 31 % 40_009).toArray(), 0, 900);
        try (var store = open(plain)) {
            await(store.write(created(
                    plain, Json.object().put("id", "a").put("tenant", text).put("status", text), 1)));
        }
        var without = indexNames();

        open(noun("Sale", Declared.class)).close();
        var with = indexNames();
        assertThat(with).containsAll(without).hasSize(without.size() + 1);

        try (var store = open(noun("Sale", Renamed.class))) {
            assertThat(await(store.count("Sale", new Filter.Compare("firm", Operator.EQ, Json.of(text)))))
                    .isEqualTo(1);
        }
        assertThat(indexNames()).hasSameElementsAs(with);

        open(plain).close();
        assertThat(indexNames()).hasSameElementsAs(without);
    }

    @Test
    void everyPlanFindsWhatTheKernelMatches() {
        long seed = seed();
        var random = new Random(seed);
        try (var store = open(SALE)) {
            var rows = randomRows(store, random);
            for (int i = 0; i < 80; i++) {
                var filter = filter(random, rows, 2);
                var sort = Stream.generate(() -> one(random, FIELDS))
                        .distinct()
                        .limit(random.nextInt(3))
                        .map(field -> one(random, List.of("", "-")) + field)
                        .toList();
                var sorts = Filters.sorts(String.join(",", sort), SALE);
                var order = new RowOrder(SALE, sorts);
                var expected = rows.stream()
                        .filter(row -> row.after().exists() && Matching.test(filter, SALE, row.id(), row.after()))
                        .sorted(Comparator.comparing(row -> order.place(row.id(), row.after()), order.comparator()))
                        .map(Stored::id)
                        .toList();
                int limit = random.nextInt(3) == 0 ? 200 : 1 + expected.size() / 6;

                var query = "seed " + seed + ": " + filter + " by " + sort;
                assertThat(pages(store, filter, sorts, limit)).as(query).isEqualTo(expected);
                assertThat(await(store.count("Sale", filter))).as(query).isEqualTo(expected.size());
                assertThat(await(store.ids("Sale", filter, "s100100", 500)))
                        .as(query)
                        .isEqualTo(expected.stream()
                                .filter(id -> id.compareTo("s100100") > 0)
                                .sorted()
                                .toList());
            }
        }
    }

    private static List<Stored> randomRows(Store store, Random random) {
        var tenants = List.of("", "a", "\uFFFD", "\uD83D\uDE00", "l".repeat(130) + "a", "l".repeat(130) + "b");
        var rows = IntStream.range(0, 300)
                .mapToObj(i -> {
                    var fields = sale(random.nextInt(120))
                            .put("id", "s" + (100_000 + i))
                            .put("number", "N" + i)
                            .put("tenant", one(random, tenants))
                            .put("gift", random.nextBoolean());
                    Stream.of("status", "date")
                            .filter(_ -> random.nextInt(5) == 0)
                            .forEach(fields::putNull);
                    return created(SALE, fields, random.nextInt(12));
                })
                .toList();
        write(store, rows);
        var changed = IntStream.range(0, 80)
                .mapToObj(i -> stored(
                        SALE,
                        rows.get(i).id(),
                        rows.get(i).after(),
                        i % 2 == 0 ? new EntityCommand.Delete() : new EntityCommand.Put(sale(i)),
                        20 + random.nextInt(50)))
                .toList();
        write(store, changed);
        return Stream.concat(changed.stream(), rows.stream().skip(changed.size()))
                .toList();
    }

    private static Filter filter(Random random, List<Stored> rows, int depth) {
        var field = one(random, FIELDS);
        var values = Stream.generate(() -> one(random, rows)).map(row -> Matching.value(row.after(), row.id(), field));
        int many = one(random, List.of(2, 2, 2, 3, 3, depth == 2 ? 4 : 110));
        var members = Stream.generate(() -> filter(random, rows, depth - 1)).limit(many);
        return switch (random.nextInt(depth == 0 ? 6 : 14)) {
            case 0 ->
                new Filter.Compare(
                        field, Operator.IN, Json.of(values.limit(many).toList()));
            case 1 -> address("cusTomer" + random.nextInt(13) + "@X.ch");
            case 2 ->
                new Filter.Compare(
                        "tenant",
                        one(random, List.of(Operator.EQ, Operator.STARTS_WITH)),
                        Matching.value(one(random, rows).after(), "", "tenant"));
            case 3, 4, 5 ->
                new Filter.Compare(
                        field,
                        field.equals("gift") ? Operator.EQ : one(random, OPERATORS),
                        values.findFirst().orElseThrow());
            case 6, 7 -> new Filter.Not(filter(random, rows, depth - 1));
            case 8, 9, 10 -> new Filter.Any(members.toList());
            default -> new Filter.All(members.toList());
        };
    }

    private static <T> T one(Random random, List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    private static List<String> pages(Store store, Filter filter, List<Sort<?>> sorts, int limit) {
        var ids = new ArrayList<String>();
        String cursor = null;
        do {
            var page = await(store.rows("Sale", filter, sorts, limit, cursor));
            page.items().stream().map(EntityRow::id).forEach(ids::add);
            cursor = page.cursor();
        } while (cursor != null);
        return ids;
    }
}

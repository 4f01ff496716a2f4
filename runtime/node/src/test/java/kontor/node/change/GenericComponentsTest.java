package kontor.node.change;

import static kontor.node.change.Operator.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.personal.IgnoredPersonal;
import kontor.kernel.release.ChangeReport;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Manifest;
import kontor.node.Businesses;
import kontor.node.release.Candidate;
import kontor.node.release.StoreInventory;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Erasure and the checks of a release look into the type arguments of a generic record. */
final class GenericComponentsTest {
    private static final Sources SHOP = Sources.of("shop", "Shop")
            .type("shop.Item", """
                    @Noun public record Item(String id, Box<BigDecimal> price, Box<Part> part) {
                        public record Box<T>(T it) {}
                        public record Part(String name, int cents) {}
                    }""")
            .type("shop.Out", "@Noun public record Out(String id, String text) {}")
            .type("shop.Shop", """
                    public final class Shop implements Business {
                        final Rule later = on($.Item.created, item -> {
                            sleep(days(1));
                            db.create($.Out, new Out(item.id(), item.part().it() + " " + db.get($.Item, item.id()).part().it()));
                        });
                    }""");

    private static final String ITEM = "{'id':'%s','price':{'it':2.75},'part':{'it':{'name':'ada','cents':3}}}";

    /** The types and the hash of the forms of {@code Item}, as versions without type arguments recorded them. */
    private static final Map<String, String> EARLIER_TYPES =
            Map.of("id", "text", "price", "{it=any}", "part", "{it=any}");

    private static final String EARLIER_FORMS = "d9f25146c16f8176e15f5bf329104062";

    @TempDir
    Path folder;

    private static String sleepingRun(Operator operator) {
        operator.write("POST", "/db/Item", ITEM.formatted("i"));
        return Operator.await(() -> operator.get("/runs?state=sleeping").at("/items/0/id"), id -> id.isTextual())
                .asText();
    }

    @Test
    void forgettingErasesWhatIsPersonalAndReportsWhatWasStoredBefore() throws Exception {
        try (var stage = new Stage(folder, SHOP)) {
            var operator = stage.operator();
            operator.write("POST", "/db/Item", ITEM.formatted("before"));
            stage.deploy(SHOP.edit("String name", "@Personal String name"));
            operator.write("POST", "/db/Item", ITEM.formatted("after"));

            operator.write("POST", "/db/Item/after/forget", "");

            assertThat(operator.get("/db/Item/after").at("/state/part"))
                    .isEqualTo(json("{'it':{'name':null,'cents':3}}"));
            assertThat(operator.call("POST", "/db/Item/before/forget", "").toString())
                    .contains("KON-3605");
            assertThat(stage.deploy(SHOP.edit("String name", "@Personal String name")
                                    .edit("int cents", "long cents"))
                            .data())
                    .isEmpty();
        }
    }

    @Test
    void aSleepingRunReadsItsMessageAndItsRowWithTheNewNamesAndDefaults() throws Exception {
        try (var stage = new Stage(folder, SHOP)) {
            var operator = stage.operator();
            var run = sleepingRun(operator);

            var report = stage.deploy(
                    SHOP.edit("String name, int cents", "@Was(\"name\") String title, @Default(\"5\") int qty"));
            operator.finish(run);

            assertThat(report.lines())
                    .anyMatch(line -> line.contains("Item.part.it.cents") && line.contains("is gone"));
            assertThat(operator.get("/db/Out/i").at("/state/text").asText())
                    .isEqualTo("Part[title=ada, qty=5] Part[title=ada, qty=5]");
            assertThat(operator.count("Item", "{'part.it.title':'ada'}")).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"Box<BigDecimal>, Box<Integer>, Item.price.it", "int cents, 'int cents, String unit', Item.part.it.unit"
    })
    void aTypeArgumentThatCannotReadTheRowsIsRefusedAlsoAfterAnUpgrade(String old, String by, String place)
            throws Exception {
        try (var stage = new Stage(folder, SHOP)) {
            sleepingRun(stage.operator());

            assertThatThrownBy(() -> stage.deploy(SHOP.edit(old, by)))
                    .hasMessageContaining("cannot read what is stored")
                    .hasMessageContaining(place);
        }
        assertThat(checkAfterUpgrade(SHOP.edit(old, by)).lines())
                .anyMatch(line -> line.startsWith("REFUSED") && line.contains(place));
    }

    @Test
    void aMisfitFromBeforeTheUpgradeIsOnlyNoted() throws Exception {
        try (var stage = new Stage(folder, SHOP.edit(", int cents", ""))) {
            stage.operator().write("POST", "/db/Item", ITEM.formatted("i").replace(",'cents':3", ""));
        }

        var report = checkAfterUpgrade(SHOP.edit("days(1)", "days(2)"));

        assertThat(report.data()).isEmpty();
        assertThat(report.risks()).isEmpty();
        assertThat(report.notes()).anyMatch(note -> note.contains("Item.part.it.cents"));
    }

    @Test
    void runsThatStayWithAReleaseFromBeforeTheUpgradeAreNoRisk() throws Exception {
        var writing = SHOP.edit(
                "sleep(days(1));", "sleep(days(1)); db.update($.Item, item.id(), $.Item.part.to(item.part()));");
        try (var stage = new Stage(folder, writing)) {
            sleepingRun(stage.operator());
        }

        var report = checkAfterUpgrade(writing.edit("sleep(days(1));", "db.get($.Item, item.id()); sleep(days(1));"));

        assertThat(report.runs()).singleElement().returns(1L, ChangeReport.Runs::stays);
        assertThat(report.isSafe(List.of())).as(report.lines()::toString).isTrue();
    }

    @Test
    void anAnnotationThatCannotBeHonouredIsRefusedInTheSecondEditionAndWarnedOfInTheFirst() {
        var recursive = SHOP.edit("String name", "@Personal String name, List<Part> parts");
        var ofNobody = SHOP.edit("String name", "@Personal(of = \"nobody\") String name");

        for (var sources : List.of(recursive, ofNobody)) {
            assertThat(IgnoredPersonal.warnings(candidate(sources).code().model()))
                    .singleElement()
                    .asString()
                    .contains("KON-1723", "Item.part", "Part.name");
            assertThatThrownBy(
                            () -> candidate(sources.edit("public final class", "@KontorEdition(2) public final class")))
                    .hasMessageContaining("neither encrypted nor erased");
        }
    }

    private Candidate candidate(Sources sources) {
        return new Candidate(Businesses.load(List.of(sources.jar(folder))));
    }

    /** Checks a release against the store, whose manifests are given the form that earlier versions wrote. */
    private ChangeReport checkAfterUpgrade(Sources next) {
        try (var store = EmbeddedStore.open(folder.resolve("data"), List.of(), 8, Settings.standard())) {
            var stored = new StoreInventory(store);
            var earlier = (Inventory) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Inventory.class}, (_, method, arguments) -> {
                        var answer = method.invoke(stored, arguments);
                        return answer instanceof Manifest manifest ? asEarlier(manifest) : answer;
                    });
            return candidate(next).check(earlier, 10, _ -> {}).report();
        }
    }

    private static Manifest asEarlier(Manifest manifest) {
        return new Manifest(
                Map.of("Item", EARLIER_TYPES, "Out", Map.of("id", "text", "text", "text")),
                manifest.verbs(),
                manifest.rules(),
                manifest.awaited(),
                Map.of("Item", EARLIER_FORMS));
    }
}

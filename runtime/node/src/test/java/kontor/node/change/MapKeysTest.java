package kontor.node.change;

import static kontor.node.change.Operator.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of a map change by the same rules as its values. */
@SuppressWarnings("NullAway.Init") // Set before each test.
final class MapKeysTest {
    private static final Sources SHOP = Sources.of("shop", "Shop")
            .type("shop.Item", """
                    @Noun public record Item(String id, Map<Size, Integer> stock, Map<String, Integer> shelves) {
                        public enum Size { SMALL, LARGE }
                    }""")
            .type("shop.Out", "@Noun public record Out(String id, String text) {}")
            .type("shop.Shop", """
                    public final class Shop implements Business {
                        final Rule later = on($.Item.created, item -> {
                            sleep(days(1));
                            db.create($.Out, new Out(item.id(), item.stock() + " " + db.get($.Item, item.id()).stock()));
                        });
                    }""");

    /** The sleeping run cannot move to this. */
    private static final Sources WITH_A_STEP =
            SHOP.edit("sleep(days(1));", "db.get($.Item, item.id()); sleep(days(1));");

    @AutoClose
    private Stage stage;

    private Operator operator;
    private String run;

    @BeforeEach
    void storeAnItemWhoseRunSleeps(@TempDir Path folder) throws Exception {
        stage = new Stage(folder, SHOP);
        operator = stage.operator();
        operator.write("POST", "/db/Item", "{'id':'i','stock':{'small':3},'shelves':{'top':1}}");
        run = Operator.await(() -> operator.get("/runs?state=sleeping").at("/items/0/id"), id -> id.isTextual())
                .asText();
    }

    @Test
    void aRenamedConstantIsRenamedAsAKeyInRowsMessagesConditionsAndInput() {
        assertThat(stage.deploy(SHOP.edit("SMALL", "@Was(\"SMALL\") PETITE")).data())
                .isEmpty();
        operator.finish(run);
        operator.write("POST", "/db/Item", "{'id':'j','stock':{'SMALL':3},'shelves':{}}");

        assertThat(operator.get("/db/Out/i").at("/state/text").asText()).isEqualTo("{PETITE=3} {PETITE=3}");
        assertThat(operator.count("Item", "{'stock.PETITE':3}")).isEqualTo(2);
        assertThat(operator.count("Item", "{'stock.SMALL':3}")).isEqualTo(2);
        assertThat(operator.call("PATCH", "/db/Item/j", "{'stock':{'SMALL':1,'PETITE':2}}")
                        .toString())
                .contains("KON-1422");
    }

    @Test
    void aRunThatStaysAndALaterReleaseKnowTheRenameWithoutItsAnnotation() {
        var report = stage.deploy(WITH_A_STEP.edit("SMALL", "@Was(\"SMALL\") PETITE"));
        operator.finish(run);
        stage.deploy(WITH_A_STEP.edit("SMALL", "PETITE"));

        assertThat(report.risks()).isEmpty();
        assertThat(operator.get("/db/Out/i").at("/state/text").asText()).isEqualTo("{SMALL=3} {SMALL=3}");
        assertThat(operator.get("/db/Item/i").at("/state/stock")).isEqualTo(json("{'PETITE':3}"));
    }

    @ParameterizedTest
    @CsvSource({"'SMALL, LARGE', LARGE, Item.stock", "Map<String, Map<Integer, Item.shelves"})
    void aReleaseThatCannotReadAStoredKeyIsRefused(String old, String by, String place) {
        assertThatThrownBy(() -> stage.deploy(SHOP.edit(old, by)))
                .hasMessageContaining("cannot read what is stored")
                .hasMessageContaining(place);
    }

    @ParameterizedTest
    @CsvSource({"'SMALL, LARGE, HUGE', may meet the key HUGE", "SMALL, may write the key LARGE"})
    void aConstantThatOnlyOneReleaseHasIsARiskForARunThatStays(String constants, String risk) {
        var writing = SHOP.edit(
                "sleep(days(1));", "sleep(days(1)); db.update($.Item, item.id(), $.Item.stock.to(item.stock()));");
        stage.deploy(writing);
        operator.write("POST", "/db/Item", "{'id':'j','stock':{},'shelves':{}}");
        Operator.await(() -> operator.get("/runs?state=sleeping").get("items").size(), sleeping -> sleeping == 2);

        assertThat(stage.deploy(WITH_A_STEP.edit("SMALL, LARGE", constants)).lines())
                .anyMatch(line -> line.startsWith("RISK") && line.contains("Item.stock") && line.contains(risk));
    }
}

package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.sdk.Default;
import kontor.sdk.Was;
import kontor.sdk.words.Noun;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Records of two releases read each other's JSON. */
class TranslationTest {
    enum Colour {
        RED,
        BLUE
    }

    enum Tint {
        @Was("RED")
        CRIMSON,
        BLUE
    }

    record Line(String sku, Colour colour) {}

    record Item(
            @Was("sku") String article,
            @Was("colour") Tint tint,
            @Default("1") int count) {}

    record Old(
            String id,
            List<Line> lines,
            Map<String, Line> gifts,
            @Nullable Line best) {}

    record New(
            String id,
            @Was("lines") List<Item> items,
            Map<String, Item> gifts,
            @Nullable Item best) {}

    record Wrong(@Default("many") int count) {}

    private static final Lineage LINEAGE =
            Lineage.NONE.with(Lineage.ofNoun(List.of("Cart", "Basket"), Shapes.struct(New.class)));

    private static Shape.Struct shape(String name, Class<?> type) {
        return LINEAGE.applyTo(new NounModel(name, new Noun<>(name, type), Shapes.struct(type), false, ""))
                .shape();
    }

    @SeededTest(1)
    void aValueFitsTheOtherReleaseAndComesBackAsItWas(long seed) {
        var random = new Random(seed);
        Supplier<Line> line = () ->
                new Line(List.of("red", "sku", "crimson").get(random.nextInt(3)), Colour.values()[random.nextInt(2)]);
        var older = shape("Cart", Old.class);
        var newer = shape("Basket", New.class);
        for (int i = 0; i < 300; i++) {
            var old = new Old(
                    "c",
                    Stream.generate(line).limit(random.nextInt(4)).toList(),
                    random.nextBoolean() ? Map.of() : Map.of("lines", line.get(), "sku", line.get()),
                    random.nextBoolean() ? null : line.get());
            var stored = Json.of(old);
            var read = Translation.value(newer, stored);

            assertThat(stored).as("seed " + seed).isEqualTo(Json.of(old));
            assertThat(read)
                    .as("seed " + seed)
                    .isEqualTo(Json.of(Json.as(read, New.class)))
                    .isEqualTo(Fit.whole(stored, newer, "").value())
                    .isSameAs(Translation.value(newer, read));
            assertThat(Translation.known(older, read)).as("seed " + seed).isEqualTo(stored);
        }
    }

    @Test
    void pathsAndTypesFollowTheirParts() {
        assertThat(Translation.path(shape("Basket", New.class), "gifts.sku.sku"))
                .isEqualTo("gifts.sku.article");
        assertThat(LINEAGE.spellings("Cart.lines.changes"))
                .containsExactly(
                        "Cart.lines.changes", "Cart.items.changes", "Basket.lines.changes", "Basket.items.changes");
        assertThat(LINEAGE.spellings("User.seen.by.Cart")).containsExactly("User.seen.by.Cart", "User.seen.by.Basket");
        assertThat(LINEAGE.spellings("User.score.reaches(1.5)")).containsExactly("User.score.reaches(1.5)");
    }

    @Test
    void aDefaultThatDoesNotFitIsRefused() {
        assertThatThrownBy(() -> Shapes.struct(Wrong.class))
                .asString()
                .contains("KON-1116", "Wrong.count", "expected integer");
    }
}

package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.where.Filters;
import kontor.sdk.Default;
import kontor.sdk.Personal;
import kontor.sdk.Ref;
import kontor.sdk.Was;
import kontor.sdk.words.Noun;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A generic record changes like a nested one, and takes every value that its unresolved shape takes. */
class GenericRecordsTest {
    record Box<T>(T it) {}

    record Page<T>(List<T> items, Map<String, Box<T>> named) {}

    record Line(@Was("name") String title, @Default("5") int qty) {}

    record Note(String text, @Nullable String author) {}

    record Order(
            @Nullable Box<Line> line,
            @Nullable Page<Line> page,
            @Nullable List<Box<Box<? extends Line>>> deep,
            @Nullable Box<Note> note,
            @Nullable Box<Instant> time,
            @Nullable Box<Integer> number,
            @Nullable Box<BigInteger> huge) {}

    record Contact(@Personal String email) {}

    record Tree<T>(T value, List<Tree<T>> children) {}

    record Nest<T>(T value, @Nullable Box<Nest<List<T>>> next) {}

    record Renamed(@JsonProperty("e_mail") @Personal String email) {}

    record Ambiguous(@Was("b") String a, String b) {}

    record Invalid(@Default("many") int count) {}

    record Bounded<T extends Contact>(T it) {}

    record Id<T>(String value) {}

    @SuppressWarnings("rawtypes")
    record Odd(
            Box<Tree<Contact>> tree,
            Nest<Contact> nest,
            Box<Renamed> renamed,
            Box<Contact[]> array,
            Bounded bounded,
            Box<Ambiguous> ambiguous,
            Box<Invalid> invalid,
            Box raw,
            Box<?> any,
            Box<Contact> contact,
            Box<Ref<Contact>> reference,
            Box<Id<Contact>> id,
            @Personal Box<Tree<Contact>> whole) {}

    private static final Shape.Struct ORDER = Shapes.struct(Order.class);
    private static final Shape.Struct ODD = Shapes.struct(Odd.class);

    private static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'line':{'it':%s}}",
                "{'page':{'items':[%s],'named':{}}}",
                "{'page':{'items':[],'named':{'a':{'it':%s}}}}",
                "{'deep':[{'it':{'it':%s}}]}"
            })
    void earlierNamesAndDefaultsApplyInsideATypeArgument(String order) {
        var stored = json(order.formatted("{'name':'tea'}"));
        var current = json(order.formatted("{'title':'tea','qty':5}"));

        assertThat(Translation.value(ORDER, stored)).isEqualTo(current);
        assertThat(Fit.whole(stored, ORDER, "").value())
                .isEqualTo(Fit.whole(current, ORDER, "").value());
    }

    @Test
    void aStoredValueThatItsTypeArgumentCannotHoldIsUnreadable() {
        assertThat(Misfits.unreadable(ORDER, json("{'note':{'it':{}},'number':{'it':2.75}}")))
                .extracting(Misfits.Misfit::path)
                .containsExactly("note.it.text", "number.it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tree", "nest", "renamed", "array", "bounded", "ambiguous", "invalid", "raw", "any"})
    void whatAPlainRecordCouldNotHaveStaysAnyJson(String name) {
        var record = (Shape.Struct) Objects.requireNonNull(ODD.field(name)).shape();

        assertThat(record.fields().getFirst().shape()).isEqualTo(new Shape.Any());
    }

    @Test
    void aPersonalComponentThatNoShapeShowsIsFound() {
        assertThat(ODD.fields())
                .filteredOn(field -> !HiddenAnnotations.in(ODD, field).isEmpty())
                .extracting(Shape.FieldShape::name)
                .containsExactly("tree", "nest", "renamed", "array", "bounded");
    }

    @Test
    void aValueEntersAsItWasGivenAlsoWithUnknownMembers() {
        var given = json("{'it':{'more':1,'text':'a'}}");
        var fit = Fit.whole(Json.object().set("note", given), ORDER, "");

        assertThat(fit.problems()).isEmpty();
        assertThat(fit.value().get("note")).hasToString(given.toString());
        assertThat(Fit.whole(json("{'line':{'it':{'title':'a','more':1}}}"), ORDER, "")
                        .problems())
                .isEmpty();
    }

    @Test
    void aChangeMustGiveAllOfATypeArgument() {
        var note = Objects.requireNonNull(ORDER.field("note"));

        assertThat(Fit.field(json("{'it':{}}"), note, "").problems())
                .extracting(Problem::pointer)
                .containsExactly("/it/text");
    }

    @Test
    void aRuleSendsAndReceivesNullsAndHugeNumbersInATypeArgument() {
        var sent = json("{'note':{'it':{'text':null}},'huge':{'it':100000000000000000000}}");
        var reads = Set.of(DataUse.nameOf(Order.class));
        var use = new DataUse(Set.of(), Set.of(), Set.of(), reads, Set.of(), Set.of(), Set.of(), Set.of(), Set.of());
        var inNote = use.in(ORDER).stream()
                .filter(component -> component.path().startsWith("note"))
                .toList();

        assertThat(Fit.typed(sent, ORDER, "").problems()).isEmpty();
        assertThat(Misfits.unreadable(ORDER, sent)).isEmpty();
        assertThat(InventedValues.in(ORDER, sent, inNote)).isEmpty();
    }

    @Test
    void theSchemaOfARecordedPromptHasNoTypeArguments() {
        assertThat(JsonSchema.of(ORDER).at("/properties/line/anyOf/0/properties"))
                .isEqualTo(json("{'it':{}}"));
    }

    @Test
    void aConditionComparesThePartsOfATypeArgumentAsPlainJson() {
        var noun = new NounModel("Order", new Noun<>("Order", Order.class), ORDER, false, "test");

        assertThat(List.of("time.it", "note.it.more", "line.it.name"))
                .allMatch(path -> Filters.shape(noun, path) instanceof Shape.Any);
    }

    @Test
    void aManifestWithoutTypeArgumentsMayHaveAnyOfTheirComponents() {
        assertThat(TypeText.of(Map.of("note", "{it=any}")).has(ORDER, "note.it.text"))
                .isTrue();
        assertThat(TypeText.of(Map.of("note", "{it={author=text?}}")).has(ORDER, "note.it.text"))
                .isFalse();
    }
}

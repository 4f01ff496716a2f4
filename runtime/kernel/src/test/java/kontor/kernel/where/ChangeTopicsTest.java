package kontor.kernel.where;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shapes;
import kontor.sdk.Indexed;
import kontor.sdk.words.Condition.Operator;
import kontor.sdk.words.Noun;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChangeTopicsTest {
    private static final NounModel SEAT =
            new NounModel("Seat", new Noun<>("Seat", Seat.class), Shapes.struct(Seat.class), false, "Theatre");
    private static final List<String> FIELDS = List.of("id", "holder", "row", "note");

    record Seat(
            String id,
            @Indexed @Nullable String holder,
            @Indexed long row,
            @Nullable String note) {}

    private final Random random = new Random(54);

    private static Set<Integer> ofWrite(Seat before, Seat after) {
        var topics = new HashSet<Integer>();
        ChangeTopics.ofWrite(SEAT, after.id(), Json.of(before), Json.of(after), topics::add);
        return topics;
    }

    private static boolean matches(Filter where, Seat seat) {
        return Matching.test(
                where, SEAT, seat.id(), new EntityState(1, null, null, false, (ObjectNode) Json.of(seat), ""));
    }

    private @Nullable String text() {
        return random.nextInt(4) == 0 ? null : "t" + random.nextInt(3);
    }

    private JsonNode value(String field) {
        return Json.of(field.equals("row") ? BigDecimal.valueOf(10L * random.nextInt(3), 1) : text());
    }

    private Filter filter(int depth) {
        var field = FIELDS.get(random.nextInt(FIELDS.size()));
        return switch (random.nextInt(depth == 0 ? 3 : 6)) {
            case 0 -> new Filter.Compare(field, Operator.EQ, value(field));
            case 1 -> new Filter.Compare(field, Operator.NE, value(field));
            case 2 ->
                new Filter.Compare(
                        field, Operator.IN, Json.list().add(value(field)).add(value(field)));
            case 3 -> new Filter.Not(filter(depth - 1));
            case 4 ->
                new Filter.All(Stream.generate(() -> filter(depth - 1))
                        .limit(random.nextInt(3))
                        .toList());
            default ->
                new Filter.Any(Stream.generate(() -> filter(depth - 1))
                        .limit(random.nextInt(3))
                        .toList());
        };
    }

    @SeededTest(54)
    void everyWriteOfARowThatMatchesBeforeOrAfterReachesTheQuery(long seed) {
        random.setSeed(seed);
        for (int i = 0; i < 5_000; i++) {
            var id = "t" + random.nextInt(3);
            var before = new Seat(id, text(), random.nextInt(3), text());
            var after = new Seat(id, text(), random.nextInt(3), text());
            var where = filter(3);
            if (matches(where, before) || matches(where, after)) {
                assertThat(ChangeTopics.ofQuery(SEAT, where))
                        .as("%s from %s to %s", where, before, after)
                        .containsAnyElementsOf(ofWrite(before, after));
            }
        }
    }

    @Test
    void aQueryByAddressHearsAnySpellingAndIsNotSharedWithAnExactOne() {
        var anyCase = new Filter.Compare("holder", Operator.EQ, new MailAddress("a@b"));
        var seat = new Seat("s", "A@b", 1, null);

        assertThat(ofWrite(seat, seat)).containsAnyElementsOf(ChangeTopics.ofQuery(SEAT, anyCase));
        assertThat(Filters.json(anyCase))
                .isNotEqualTo(Filters.json(new Filter.Compare("holder", Operator.EQ, Json.of("a@b"))));
    }

    @Test
    void aWriteOfAnotherHolderDoesNotReachAQueryByHolder() {
        var where = Filters.parse(Json.parse("{\"row\":1,\"holder\":\"ada\",\"note\":\"n\"}"), SEAT);

        assertThat(ChangeTopics.ofQuery(SEAT, where))
                .doesNotContainAnyElementsOf(ofWrite(new Seat("s", "bob", 1, "n"), new Seat("s", "cy", 1, "n")));
    }
}

package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.words.Condition.Operator;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Tells which queries a write may affect, without comparing it with each. A write has a <em>topic</em> for its noun, for its id, and for
 * the old and the new value of each indexed field. A query listens to topics of which every matching row has one. Topics are hashes, so
 * they can go to other nodes, and a collision only causes a needless evaluation.
 */
@ApiStatus.Internal
public final class ChangeTopics {
    /** The topic of a change that may affect any query. */
    public static final int EVERYTHING = 0;

    private ChangeTopics() {}

    /** Passes on the topics of a write, whose states are in the names of this noun. */
    public static void ofWrite(
            NounModel noun, String id, @Nullable JsonNode before, @Nullable JsonNode after, Consumer<Integer> topics) {
        topics.accept(ofNoun(noun));
        topics.accept(ofId(noun, id));
        for (var field : noun.fields()) {
            if (field.indexed()) {
                topics.accept(topic(noun, field, Matching.at(before, field.name())));
                topics.accept(topic(noun, field, Matching.at(after, field.name())));
            }
        }
    }

    /** Returns the topics of a query for the rows that meet a condition. */
    public static Set<Integer> ofQuery(NounModel noun, Filter where) {
        return selection(noun, where).topics;
    }

    public static int ofId(NounModel noun, String id) {
        return Objects.hash(noun.firstName(), id);
    }

    private static int ofNoun(NounModel noun) {
        return noun.firstName().hashCode();
    }

    private static int topic(NounModel noun, FieldShape field, JsonNode value) {
        return Objects.hash(noun.firstName(), field.names().getFirst(), Matching.text(field.shape(), value));
    }

    /** A guess at how many rows a topic has, fewest first. */
    private enum Breadth {
        ONE_ROW,
        ONE_TEXT,
        ONE_CONSTANT,
        ALL_ROWS
    }

    private record Selection(Breadth breadth, Set<Integer> topics) {
        static final Comparator<Selection> NARROWEST_FIRST =
                Comparator.comparing(Selection::breadth).thenComparingInt(one -> one.topics.size());
    }

    private static Selection selection(NounModel noun, Filter where) {
        var all = new Selection(Breadth.ALL_ROWS, Set.of(ofNoun(noun)));
        return switch (where) {
            case Filter.All(var filters) ->
                filters.stream()
                        .map(one -> selection(noun, one))
                        .min(Selection.NARROWEST_FIRST)
                        .orElse(all);
            case Filter.Any(var filters) -> {
                var each = filters.stream().map(one -> selection(noun, one)).toList();
                yield new Selection(
                        each.stream()
                                .map(Selection::breadth)
                                .max(Comparator.naturalOrder())
                                .orElse(Breadth.ONE_ROW),
                        each.stream().flatMap(one -> one.topics.stream()).collect(Collectors.toSet()));
            }
            case Filter.Compare(var _, var _, MailAddress _) -> all;
            case Filter.Compare(var field, var operator, var value)
            when operator == Operator.EQ || operator == Operator.IN ->
                among(noun, field, operator == Operator.IN ? value.valueStream() : Stream.of(value))
                        .orElse(all);
            case Filter.Compare _, Filter.Not _ -> all;
        };
    }

    private static Optional<Selection> among(NounModel noun, String name, Stream<JsonNode> values) {
        if (name.equals("id")) {
            return Optional.of(new Selection(
                    Breadth.ONE_ROW, values.map(id -> ofId(noun, id.asText())).collect(Collectors.toSet())));
        }
        // Equal values of other shapes can be written in several ways.
        return Optional.ofNullable(noun.shape().field(name))
                .filter(field -> field.indexed()
                        && (field.shape() instanceof Shape.Text
                                || field.shape() instanceof Shape.Choice
                                || field.shape() instanceof Shape.Bool
                                || field.shape() instanceof Shape.Whole))
                .map(field -> new Selection(
                        field.shape() instanceof Shape.Text ? Breadth.ONE_TEXT : Breadth.ONE_CONSTANT,
                        values.map(value -> topic(noun, field, value)).collect(Collectors.toSet())));
    }
}

package kontor.node.language;

import static kontor.node.language.House.eventually;
import static kontor.node.language.House.fresh;
import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.IntStream;
import kontor.node.language.words.$;
import kontor.node.language.words.Jar;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.words.Condition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A query either gets its answer or ends its run. None is tried for ever. */
@Tag("slow")
class RefusedQueriesTest {
    /** The shelf of the message names the query, its condition and that condition's size, as in "list in 10001". */
    public static final class Questions implements Business {
        final Rule queried = on($.Jar.queried, sweep -> {
            var words = sweep.shelf().split(" ", -1);
            var jars = where(condition(World.isOpen(sweep.shelf()) ? "or" : words[1], Integer.parseInt(words[2])));
            switch (words[0]) {
                case "list" -> db.list($.Jar, jars);
                case "count" -> db.count($.Jar, jars);
                case "sum" -> db.sum($.Jar.visits, jars);
                case "countBy" -> db.countBy($.Jar.shelf, jars);
                case "each" -> each($.Jar, jars, jar -> db.get($.Jar, jar.id()));
                default -> {
                    try {
                        each($.Jar, jars, jar -> db.get($.Jar, jar.id()));
                    } catch (KontorException e) {
                        each($.Jar, jar -> db.get($.Jar, jar.id()));
                    }
                }
            }
        });

        private static Condition<Jar> condition(String kind, int size) {
            if (kind.equals("in")) {
                return $.Jar.shelf.in(
                        IntStream.range(0, size).mapToObj(n -> "s" + n).toArray(String[]::new));
            }
            var condition = $.Jar.shelf.is("s0");
            for (int n = 1; n < size; n++) {
                var term = $.Jar.shelf.is("s" + n);
                condition = kind.equals("or") || n % 2 == 0 ? condition.or(term) : condition.and(term.negated());
            }
            return condition;
        }
    }

    @AutoClose
    private static final Lodge lodge = Lodge.open(Questions.class);

    @BeforeAll
    static void twoJarsOfWhichOneMatches() {
        for (var shelf : new String[] {"s0", "elsewhere"}) {
            lodge.house()
                    .send(
                            "POST",
                            "/db/Jar",
                            "{\"id\":\"%s\",\"shelf\":\"%1$s\",\"number\":0,\"visits\":0}".formatted(shelf));
        }
    }

    private static JsonNode ended(String question) {
        var run = lodge.happens("Jar.queried", "{\"shelf\":\"%s\"}".formatted(question))
                .at("/runs/0/id")
                .asText();
        return eventually(() -> lodge.house().run(run), one -> one.hasNonNull("endedAt"));
    }

    private static String verdict(JsonNode run) {
        return (run.path("state").asText() + " " + run.path("attempts") + " "
                        + run.at("/error/code").asText())
                .strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "count", "sum", "countBy", "each"})
    void aConditionThatIsTooLongFailsTheRunAtOnce(String query) {
        assertThat(verdict(ended(query + " in 10001"))).isEqualTo("failed 1 KON-3413");
        assertThat(verdict(ended(query + " mixed 3000"))).isEqualTo("failed 1 KON-3413");
    }

    @ParameterizedTest
    @ValueSource(strings = {"or 20", "or 57", "or 58", "or 3000", "mixed 56"})
    void aConditionThatALoopHasBuiltIsAnswered(String condition) {
        assertThat(ended("count " + condition).at("/steps/0/result").asInt()).isEqualTo(1);
        var run = ended("each " + condition);
        assertThat(verdict(run)).isEqualTo("completed 1");
        assertThat(run.at("/steps/0/result/completed").asInt()).isEqualTo(1);
    }

    @Test
    void aRuleCanCatchTheRefusalOfAnEach() {
        var run = ended("caught in 10001");

        assertThat(verdict(run)).isEqualTo("completed 1");
        assertThat(run.at("/steps/1/result/completed").asInt()).isEqualTo(2);
    }

    @Test
    void aManualRetryRepeatsARefusedEach() {
        var question = "each in 10001 " + fresh("fixed");
        var run = ended(question).path("id").asText();
        World.open(question);
        lodge.house().operate("/runs/" + run + "/retry");

        assertThat(lodge.run(run, "completed").at("/steps/0/result/completed").asInt())
                .isEqualTo(1);
    }
}

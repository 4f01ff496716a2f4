package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;

/** A step that has listed or aggregated the rows of a noun. */
public record Query(
        String run, int step, StepKind kind, String noun, JsonNode request, Instant startedAt, JsonNode answer) {
    /** Returns nothing for any other step. */
    public static Stream<Query> of(String run, StepRecord step) {
        var kind = StepKind.of(step);
        return kind.isQuery() && step.outcome() instanceof Outcome.Done(var answer)
                ? Stream.of(new Query(run, step.index(), kind, step.target(), step.request(), step.startedAt(), answer))
                : Stream.empty();
    }

    /** Returns the number that an answer to this query stands for. */
    public JsonNode figureIn(JsonNode given) {
        return switch (kind) {
            case COUNT -> given;
            case LIST -> Json.of(given.size());
            default -> given.path(0).path("value");
        };
    }

    /** Whether another query has asked the same earlier, and has got another answer. */
    public boolean supersedes(Query other) {
        return kind == other.kind
                && noun.equals(other.noun)
                && request.equals(other.request)
                && !other.startedAt.isAfter(startedAt)
                && !answer.equals(other.answer);
    }
}

package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;

/**
 * A step that has listed or aggregated the rows of a noun.
 *
 * @param now the time that its run saw
 */
public record Query(
        String run,
        int step,
        StepKind kind,
        String noun,
        JsonNode request,
        Instant startedAt,
        Instant now,
        JsonNode answer) {
    /** Returns nothing for any other step. */
    public static Stream<Query> of(RunRecord run, StepRecord step) {
        var kind = StepKind.of(step);
        return kind.isQuery() && step.outcome() instanceof Outcome.Done(var answer)
                ? Stream.of(new Query(
                        run.id(),
                        step.index(),
                        kind,
                        step.target(),
                        step.request(),
                        step.startedAt(),
                        run.startedAt(),
                        answer))
                : Stream.empty();
    }

    /** Returns the same question at a later time: a condition that names its run's time means the present. */
    public Query at(Instant present) {
        var text = Json.text(request).replace(Json.text(Json.of(now)), Json.text(Json.of(present)));
        return new Query(run, step, kind, noun, Json.parseOwn(text), startedAt, present, answer);
    }

    /** Returns the time from which it may have missed rows. */
    public Instant blindFrom() {
        return now.isBefore(startedAt) && Json.text(request).contains(Json.text(Json.of(now))) ? now : startedAt;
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

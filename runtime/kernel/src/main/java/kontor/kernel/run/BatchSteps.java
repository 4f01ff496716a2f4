package kontor.kernel.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.Json;
import kontor.kernel.personal.RunPersons;
import kontor.sdk.spi.Code;

/** The two steps with which a batch's run begins: the list of its messages, and their data. */
public final class BatchSteps {
    /** The kind of the step that lists the messages. */
    public static final String MEMBERS = "batch";

    /** The kind of the step that has their data, each as {@link RunPersons#member}. Its target is their type. */
    public static final String DATA = "payloads";

    private BatchSteps() {}

    /** Returns the first step, which the shard records when the gate closes a batch. */
    public static StepRecord members(List<Member> batch, Instant at) {
        var messages = Json.list();
        batch.forEach(member -> messages.add(identity(member.source(), member.message())));
        var request = Json.object();
        return new StepRecord(
                0,
                StepKind.BATCH.word(),
                "",
                RunJournal.hash(StepKind.BATCH, "", request),
                request,
                new Done(messages),
                at,
                at,
                1);
    }

    static ObjectNode identity(String source, String id) {
        return Json.object().put("source", source).put("id", id);
    }

    /** Returns the steps that count for a replay: those of a batch since it last lost a message. */
    public static List<StepRecord> current(List<StepRecord> steps) {
        return Lineup.current(steps);
    }

    /** Returns the replacement of a step, if a manual retry allows a batch to repeat what it may have done. */
    public static List<StepRecord> allowRepeats(RunRecord run, List<StepRecord> steps) {
        if (run.error() == null || !Code.BATCH_MAY_REPEAT.is(run.error().code())) {
            return List.of();
        }
        return current(steps).stream()
                .limit(1)
                .filter(StepKind.BATCH::is)
                .map(step -> Lineup.of(step).repeating().in(step))
                .toList();
    }

    /** Whether a run is a batch that can go on without some of its messages. */
    static boolean canLineUpAgain(Ticket ticket) {
        var steps = current(ticket.steps());
        return ticket.run().row() == null
                && steps.stream().anyMatch(StepKind.BATCH::is)
                && steps.stream().noneMatch(step -> StepKind.UNDOING.is(step) || StepKind.FORGET.is(step));
    }
}

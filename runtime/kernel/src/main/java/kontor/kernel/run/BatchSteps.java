package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.Json;
import kontor.kernel.model.Translation;
import kontor.kernel.personal.Erasure;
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

    private static JsonNode identity(String source, String id) {
        return Json.object().put("source", source).put("id", id);
    }

    /** Returns the run's message with the list of all payloads as its data. A run that passed no gate is a batch of one. */
    static Message load(Steps steps, RunHost host) {
        var own = steps.message();
        var members = Values.done(steps.read(
                StepKind.BATCH, "", Json.object(), _ -> new Done(Json.list().add(identity(own.source(), own.id())))));
        // Recorded, because retention may delete the other messages while this run sleeps.
        var recorded = Values.done(steps.read(StepKind.PAYLOADS, own.type(), Json.object(), _ -> read(members, host)));
        var verb = steps.code().verb(own.type());
        var payloads = Json.list();
        for (var member : recorded) {
            var data = member.get("data");
            payloads.add(verb == null ? data : Translation.value(verb.shape(), data));
        }
        return own.as(own.type(), payloads);
    }

    private static Outcome read(JsonNode members, RunHost host) {
        var store = host.store();
        var reads = members.valueStream()
                .map(one ->
                        store.message(one.get("source").asText(), one.get("id").asText()))
                .toList();
        var payloads = Json.list();
        for (int i = 0; i < reads.size(); i++) {
            var found = host.await(reads.get(i));
            if (found.isEmpty()) {
                return new Outcome.Refused(
                        Code.BATCH_MESSAGE_DELETED,
                        "the message '" + members.get(i).get("id").asText() + "' of this batch was deleted by retention"
                                + " before the batch ran; send the messages of its first step again, and dismiss this run");
            }
            var message = found.get().message();
            // Skips a message whose person was forgotten while it was queued. The others must still run.
            if (!message.hash().equals(Erasure.HASH)) {
                payloads.add(RunPersons.member(message));
            }
        }
        return new Done(payloads);
    }
}

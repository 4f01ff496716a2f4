package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.personal.Erasure;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunState;
import kontor.kernel.run.replay.Mentions;

/**
 * The messages of a batch, as the store has them now.
 *
 * @param present those that the batch is to handle
 * @param departed those whose run was cancelled, or whose person was forgotten
 * @param deleted the ids of those that retention has deleted while they were in it. Only earlier releases, whose lists name no
 *     runs, ended a member before its batch
 */
public record Roster(List<Message> present, List<Message> departed, List<String> deleted) {
    /** Reads the messages that a batch step lists. */
    static Roster read(JsonNode members, RunHost host) {
        var store = host.store();
        var reads = members.valueStream()
                .map(one ->
                        store.message(one.get("source").asText(), one.get("id").asText()))
                .toList();
        var roster = new Roster(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < reads.size(); i++) {
            var found = host.await(reads.get(i)).orElse(null);
            var run = members.get(i).path("run").textValue();
            if (found != null) {
                var hasLeft = isForgotten(found.message())
                        || found.runs().stream()
                                .anyMatch(one -> one.id().equals(run) && one.state() == RunState.CANCELLED);
                (hasLeft ? roster.departed : roster.present).add(found.message());
            } else if (run == null) {
                roster.deleted.add(members.get(i).get("id").asText());
            }
        }
        return roster;
    }

    Mentions mentions() {
        return new Mentions(present, departed);
    }

    public static boolean isForgotten(Message message) {
        return message.hash().equals(Erasure.HASH);
    }
}

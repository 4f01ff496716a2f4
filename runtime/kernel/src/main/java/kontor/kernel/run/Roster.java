package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.personal.Erasure;

/**
 * The messages of a batch, as the store has them now.
 *
 * @param present those that the batch is to handle
 * @param departed those that have left it
 * @param deleted the ids of those that retention has deleted
 */
record Roster(List<Message> present, List<Message> departed, List<String> deleted) {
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
            if (found == null) {
                roster.deleted.add(members.get(i).get("id").asText());
            } else {
                (isForgotten(found.message()) ? roster.departed : roster.present).add(found.message());
            }
        }
        return roster;
    }

    static boolean isForgotten(Message message) {
        return message.hash().equals(Erasure.HASH);
    }
}

package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.VerbModel;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.WriteRule;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;

/** The writes of a story, which take the same way as those of {@code POST}, {@code PATCH} and {@code DELETE /db}. */
final class ClientWrites {
    private static final Map<String, String> STEPS = Map.of(
            "created", "whenCreated(noun, entity)",
            "updated", "whenUpdated(noun, id, changes)",
            "deleted", "whenDeleted(noun, id)");

    private ClientWrites() {}

    /** Returns the body of a {@code PATCH}. */
    static JsonNode patch(List<? extends Change<?>> changes) {
        var body = Json.object();
        changes.forEach(change -> body.putObject(change.field()).set(operator(change.kind()), Json.of(change.value())));
        return body;
    }

    private static String operator(Change.Kind kind) {
        return switch (kind) {
            case SET, CLEAR -> "$set";
            case ADD -> "$inc";
            case APPEND -> "$append";
            case REMOVE -> "$remove";
        };
    }

    static Message message(Model model, StoryEvent.Write write, String key, Instant now) {
        var noun = Objects.requireNonNull(
                model.noun(write.noun().name()), () -> write.noun() + " is not a noun of a loaded vocabulary");
        var asked = new HttpWrite.Asked(key, now, null, null);
        return switch (write) {
            case StoryEvent.Create(var _, var id, var state) -> HttpWrite.create(noun, id, state, asked);
            case StoryEvent.Update(var _, var id, var changes) -> HttpWrite.update(noun, id, changes, asked);
            case StoryEvent.Delete(var _, var id) -> HttpWrite.delete(noun, id, asked);
        };
    }

    /** Refuses the event of an entity as a node does, but with advice that a test can follow. */
    static void refuseEventOfEntity(Model model, String type) {
        if (model.verb(type) instanceof VerbModel verb
                && !verb.external()
                && STEPS.get(type.substring(type.lastIndexOf('.') + 1)) instanceof String step) {
            throw Refusal.at(
                    Code.NOT_SENDABLE,
                    "/type",
                    type + " is caused by an entity's own writes; in a rehearsal, write the entity with " + step);
        }
    }

    /** Whether a run carries out a write of the story. */
    static boolean isOfStory(RunRecord run) {
        return run.rule().equals(WriteRule.NAME) && run.message().startsWith(Playthrough.MESSAGE);
    }

    /** Fails if the entity has refused the write. Its run completes all the same, because the refusal is its answer to the client. */
    static void requireWritten(RunRecord run) {
        if (run.result() instanceof JsonNode answer && answer.has("code")) {
            throw new AssertionError("the write of '" + run.subject() + "' (message "
                    + run.message().substring(Playthrough.MESSAGE.length()) + " of the story) was refused: "
                    + answer.path("code").asText() + " " + answer.path("detail").asText());
        }
    }
}

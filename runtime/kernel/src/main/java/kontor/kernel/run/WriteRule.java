package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.kernel.Names;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.replay.Values;
import kontor.sdk.Retry;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Task;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;

/** The rule that carries out writes over HTTP: a run like any other, so that history names its cause. */
public final class WriteRule {
    /** The rule's name. */
    public static final String NAME = Names.WRITE_RULE;

    private WriteRule() {}

    /** Returns the rule's model. */
    public static RuleModel model() {
        return new RuleModel(
                NAME,
                "Kontor",
                new Listens.To(HttpWrite.TYPE, true),
                new RuleModel.Options(Retry.DEFAULT, null, true),
                "1",
                _ -> true,
                WriteRule::write);
    }

    /** Returns {@code {"status":201,"id","version","state"}}, or {@code {"status":409,"code","detail","errors"}}. */
    private static JsonNode write(Message message) {
        var run = (KernelRun) Run.current();
        var data = message.data();
        var noun = run.noun(data.get("noun").asText());
        if (data.has(HttpWrite.FORGET)) {
            return forget(run, noun, data);
        }
        var command = HttpWrite.command(data);
        return switch (run.write(noun, data.get("id").asText(), command)) {
            case EntityAnswer.Done(var state, var version) -> {
                if (noun.noun().type() == Task.class && state != null && setsState(command)) {
                    announce(run, Values.row(state, Task.class));
                }
                var done = Json.object()
                        .put("status", status(command))
                        .put("id", data.get("id").asText());
                done.put("version", version);
                yield state == null ? done : done.<ObjectNode>set("state", state);
            }
            case EntityAnswer.Refused refused -> problem(refused);
            case EntityAnswer.Unavailable _, EntityAnswer.Contended _, EntityAnswer.Stale _, EntityAnswer.Prepared _ ->
                throw new IllegalStateException("a write ends only when it is done or refused");
        };
    }

    private static boolean setsState(EntityCommand command) {
        return switch (command) {
            case EntityCommand.Update update ->
                update.changes().stream().anyMatch(change -> change.field().equals($.Task.state.name()));
            case EntityCommand.IfVersion(var then, var _) -> setsState(then);
            case EntityCommand.Sequence(var commands) -> commands.stream().anyMatch(WriteRule::setsState);
            default -> false;
        };
    }

    // The run that waits for a task would otherwise never hear that it was closed by an edit.
    private static void announce(KernelRun run, Task task) {
        if (task.state() != Task.State.OPEN) {
            var outcome = task.state() == Task.State.EXPIRED || task.outcome() == null ? Task.EXPIRED : task.outcome();
            run.send($.Task.completed, new Task.Completed(task.id(), outcome, task.reason()), null);
        }
    }

    private static JsonNode forget(KernelRun run, NounModel noun, JsonNode data) {
        var id = data.get("id").asText();
        // An entity that is already deleted still has a history to forget.
        if (!data.get("op").asText().equals(HttpWrite.FORGET)
                && run.write(noun, id, HttpWrite.command(data)) instanceof EntityAnswer.Refused refused
                && !Code.NO_ENTITY.is(refused.code())
                && !Code.ENTITY_DELETED.is(refused.code())) {
            return problem(refused);
        }
        return switch (run.forget(noun, id)) {
            case Outcome.Refused(var code, var detail, var _) ->
                problem(new EntityAnswer.Refused(code, detail, List.of()));
            case Outcome.Done(var result) -> {
                // The status stays, for an older node that answers the request.
                var done = Json.object().put("status", 204).put("id", id);
                yield result instanceof ObjectNode pending ? done.<ObjectNode>setAll(pending) : done;
            }
        };
    }

    private static int status(EntityCommand command) {
        return switch (command) {
            case EntityCommand.Create _, EntityCommand.Put _ -> 201;
            case EntityCommand.Update _, EntityCommand.Require _, EntityCommand.Expect _, EntityCommand.Prepare _ ->
                200;
            // The write follows its condition.
            case EntityCommand.Sequence(var commands) -> status(commands.get(1));
            case EntityCommand.Delete _, EntityCommand.Purge _ -> 204;
            case EntityCommand.WithoutRules(var then) -> status(then);
            case EntityCommand.IfVersion(var then, var _) -> status(then);
        };
    }

    private static JsonNode problem(EntityAnswer.Refused refused) {
        var problem = Json.object()
                .put("status", Code.statusOf(refused.code()))
                .put("code", refused.code())
                .put("detail", refused.detail());
        var errors = problem.putArray("errors");
        List.copyOf(refused.problems())
                .forEach(one -> errors.addObject().put("pointer", one.pointer()).put("detail", one.detail()));
        return problem;
    }
}

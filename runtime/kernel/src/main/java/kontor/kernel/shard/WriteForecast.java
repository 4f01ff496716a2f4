package kontor.kernel.shard;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.StepKey;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Cause;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.EmbedRule;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.run.WriteRule;
import kontor.kernel.shard.messages.Listener;

/**
 * The result that a write over HTTP would have. It comes from the decisions that an entity and a shard make for the
 * write itself, and nothing is stored.
 *
 * @param after the entity after the write
 * @param messages the write's own message, and those that it causes for rules
 */
public record WriteForecast(EntityState after, List<Message> messages) {
    private static final StepKey NO_STEP = new StepKey("", 0, "");

    /** Decides a write of an entity in this state, or throws its refusal. Unique values are not looked at. */
    public static WriteForecast of(Model model, NounModel noun, EntityState before, Message write) {
        var request = new EntityRequest(
                noun,
                write.subject(),
                HttpWrite.command(write.data()),
                NO_STEP,
                true,
                Cause.ofStep(write, NO_STEP.run(), WriteRule.NAME, NO_STEP.step()),
                1,
                write.time(),
                false);
        var messages = new ArrayList<>(List.of(write));
        return switch (new EntityWrites(model, new LogicalClock(), 0, 0).plan(before, request, write.time())) {
            case EntityWrites.Plan.Change(var stored) -> {
                messages.addAll(stored.pending());
                yield new WriteForecast(stored.after(), messages);
            }
            case EntityWrites.Plan.Answer(EntityAnswer.Refused refused) ->
                throw new Refusal(refused.code(), refused.detail(), refused.problems());
            case EntityWrites.Plan.Answer _ -> new WriteForecast(before, messages);
        };
    }

    /** Returns the rule of each run that the write would start, except for the two that store it. */
    public List<String> rules(Model model, Guard guard) {
        var started = new ArrayList<String>();
        for (var message : messages) {
            for (var rule : model.rulesFor(message.type())) {
                var stores = rule.name().equals(WriteRule.NAME) || rule.name().equals(EmbedRule.NAME);
                if (!stores && Listener.of(model, rule, message, guard).starts()) {
                    started.add(rule.name());
                }
            }
        }
        return started;
    }
}

package kontor.node.whatif;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Manifest;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;

/** Says where the code of a backtest may behave differently from the code that has run. */
final class Edit {
    private final Model model;
    private final Recording recording;
    private final boolean isDeployed;
    private final Set<String> rescheduled = new HashSet<>();

    Edit(Model model, Inventory inventory, Recording recording) {
        this.model = model;
        this.recording = recording;
        this.isDeployed = inventory.catalog().isNewest(model.release());
        var deployed = inventory
                .catalog()
                .newest()
                .map(newest -> inventory.manifest(newest.id()).rules())
                .orElse(Map.of());
        for (var rule : model.rules()) {
            if (rule.listens() instanceof RuleModel.Listens.Ticks ticks) {
                var times =
                        ticks.cron().expression() + " " + ticks.cron().zone().getId();
                if (model.lineage().part(rule.name()).names().stream()
                        .map(deployed::get)
                        .noneMatch(old -> old != null && times.equals(old.schedule()))) {
                    rescheduled.add(model.firstNameOf(rule.name()));
                }
            }
        }
    }

    /** Whether a rule, by its first name, has a new schedule or another one. Its ticks are not those of production. */
    boolean isRescheduled(String rule) {
        return rescheduled.contains(rule);
    }

    /** Whether a recorded run has followed other code. A fingerprint is not enough: it covers neither records nor libraries. */
    boolean concerns(RunRecord recorded) {
        var release = recorded.release();
        return !Manifest.isBuiltIn(recorded.rule())
                && !(release.id().equals(model.release()) && release.moves().isEmpty());
    }

    /** Whether the edit explains that a message starts a rule that it has not started in production. */
    boolean explainsStart(String rule, Message message) {
        if (message.source().equals(Message.SCHEDULES)) {
            return isRescheduled(model.firstNameOf(rule));
        }
        // The order of writes decides which of them crosses an edge.
        var isOldEdge = isEdge(message.type()) && recording.hasStarted(message.type(), rule);
        return !Manifest.isBuiltIn(rule) && !isOldEdge && !(isDeployed && recording.isAllOf(model.release()));
    }

    private boolean isEdge(String type) {
        return model.nouns().stream()
                .flatMap(noun -> model.triggers(noun.name()).stream())
                .anyMatch(trigger -> trigger.name().equals(type));
    }

    /** Whether the edit explains that a recorded run has no message in the copy. */
    boolean explainsAbsence(OpenRun recorded) {
        var rule = model.rule(recorded.run().rule());
        if (rule == null || recorded.run().row() != null) {
            return rule == null;
        }
        return recorded.message().source().equals(Message.SCHEDULES)
                ? isRescheduled(model.firstNameOf(rule.name())) || !(rule.listens() instanceof RuleModel.Listens.Ticks)
                : !model.rulesFor(recorded.message().type()).contains(rule);
    }
}

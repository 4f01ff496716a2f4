package kontor.node.whatif;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Manifest;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;

/** Says where the code of a backtest may behave differently from the code that has run. */
final class Edit {
    /** Whether the code has a migration that production lacks. */
    final boolean addsMigration;

    private final Model model;
    private final Recording recording;
    private final Inventory inventory;
    private final boolean isDeployed;
    private final Map<String, Map<String, Manifest.Rule>> rulesOfReleases = new HashMap<>();
    private final Map<String, String> constants = new HashMap<>();
    private final Set<String> rescheduled = new HashSet<>();

    Edit(Model model, Inventory inventory, Recording recording) {
        this.model = model;
        this.recording = recording;
        this.inventory = inventory;
        this.addsMigration = model.nouns().stream().anyMatch(inventory.catalog()::lacksMigrationOf);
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
                if (under(rule, deployed).noneMatch(old -> times.equals(old.schedule()))) {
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

    /** Whether the rule of a recorded run has gained, lost or changed a debounce or a batch. */
    boolean regroups(RunRecord recorded) {
        var rule = model.rule(recorded.rule());
        var rules = rulesOfReleases.computeIfAbsent(recorded.release().id(), this::rulesOf);
        return rule != null && under(rule, rules).anyMatch(old -> !old.collectsLike(rule));
    }

    /** Whether the rule of a recorded run may use other constants than it did, such as that of a static field. */
    boolean changesConstants(RunRecord recorded) {
        var rule = model.rule(recorded.rule());
        var rules = rulesOfReleases.computeIfAbsent(recorded.release().id(), this::rulesOf);
        return rule != null
                && under(rule, rules)
                        .anyMatch(old -> !constants
                                .computeIfAbsent(rule.name(), model.analysis()::constantsOf)
                                .equals(old.constants()));
    }

    /** Returns the rules of a release, or those of the newest if it is not retained. */
    private Map<String, Manifest.Rule> rulesOf(String release) {
        var catalog = inventory.catalog();
        return catalog.release(release)
                .or(catalog::newest)
                .map(found -> inventory.manifest(found.id()).rules())
                .orElse(Map.of());
    }

    /** Returns what a release has under any name of a rule. */
    private Stream<Manifest.Rule> under(RuleModel rule, Map<String, Manifest.Rule> rules) {
        return model.lineage().part(rule.name()).names().stream()
                .map(rules::get)
                .filter(Objects::nonNull);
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

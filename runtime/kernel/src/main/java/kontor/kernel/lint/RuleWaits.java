package kontor.kernel.lint;

import java.lang.classfile.MethodModel;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kontor.kernel.Names;
import kontor.kernel.model.RuleModel;

/** Finds the types that each rule may wait for. Retention relies on it. */
final class RuleWaits {
    private static final Set<String> WAITING = Set.of("next", "upon", "unless", "or");

    private final Set<String> awaited;
    private final Wires wires;

    /** A wait whose type is not visible counts for all {@code awaited} types. */
    RuleWaits(Set<String> awaited, Wires wires) {
        this.awaited = awaited;
        this.wires = wires;
    }

    /** Returns the types by rule. */
    Map<String, Set<String>> of(Collection<RuleModel> rules, RuleFacts facts, PossibleCalls calls) {
        var possible = calls.find(this::typesIn);
        var byRule = new TreeMap<String, Set<String>>();
        for (var rule : rules) {
            var types = new TreeSet<>(possible.getOrDefault(rule.name(), Set.of()));
            facts.of(rule).waits().forEach(wait -> types.add(wait.type()));
            byRule.put(rule.name(), types);
        }
        return byRule;
    }

    private Set<String> typesIn(MethodModel method, List<MethodKey> used) {
        var types = new HashSet<String>();
        if (used.stream().anyMatch(RuleWaits::mayCreateTask)) {
            types.add(Names.OWN_TASKS);
        }
        if (used.stream().anyMatch(key -> WAITING.contains(key.name()) || key.waitsForLink())) {
            var scan = new WaitScan(wires);
            scan.read(method).forEach(wait -> types.add(wait.type()));
            if (scan.isUncertain()) {
                types.addAll(awaited);
            }
        }
        return types;
    }

    // An agent creates tasks for approvals.
    private static boolean mayCreateTask(MethodKey key) {
        return key.owner().equals("kontor/sdk/AiAgent")
                || (key.owner().equals("kontor/sdk/Users") && key.name().equals("decide"));
    }
}

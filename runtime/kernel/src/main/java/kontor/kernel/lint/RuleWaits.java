package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.model.RuleModel;

/**
 * Finds the types that each rule may wait for. Retention relies on it, so it errs towards more: a call may reach every method with its
 * name and descriptor, and code that no rule visibly calls, such as a lambda in a field, counts for all rules.
 */
final class RuleWaits {
    private static final Set<String> WAITING = Set.of("next", "unless", "or");

    private final Map<MethodKey, List<MethodModel>> methods = new HashMap<>();
    private final Map<MethodKey, Node> nodes = new HashMap<>();
    private final Set<String> awaited;
    private final Wires wires;

    /** What the methods of one key wait for, call and refer to. */
    private record Node(Set<String> types, List<MethodKey> calls, List<MethodKey> handles) {}

    /** A wait whose type is not visible counts for all {@code awaited} types. */
    RuleWaits(Collection<ClassModel> classes, Set<String> awaited, Wires wires) {
        this.awaited = awaited;
        this.wires = wires;
        for (var type : classes) {
            for (var method : type.methods()) {
                var key = new MethodKey(
                        type.thisClass().asInternalName(),
                        method.methodName().stringValue(),
                        method.methodType().stringValue());
                methods.computeIfAbsent(loose(key), _ -> new ArrayList<>()).add(method);
            }
        }
    }

    /** Returns the types by rule. A rule whose body is not among the classes may wait for whatever these do. */
    Map<String, Set<String>> of(Collection<RuleModel> rules, RuleFacts facts) {
        var bodies = new HashMap<String, Set<MethodKey>>();
        rules.forEach(rule -> bodies.put(
                rule.name(),
                facts.bodiesOf(rule).stream()
                        .map(RuleWaits::loose)
                        .filter(methods::containsKey)
                        .collect(Collectors.toSet())));
        var allBodies = bodies.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        var unclaimed = new HashSet<>(methods.keySet());
        unclaimed.removeAll(reach(allBodies, Set.of()));
        // A constructor refers to the bodies of its rules without calling them.
        var common = types(reach(unclaimed, allBodies));
        var byRule = new TreeMap<String, Set<String>>();
        for (var rule : rules) {
            var types = new TreeSet<String>();
            facts.of(rule).waits().forEach(wait -> types.add(wait.type()));
            if (!rule.name().startsWith(BuiltIn.class.getSimpleName() + ".") && facts.lambda(rule) != null) {
                var own = bodies.getOrDefault(rule.name(), Set.of());
                types.addAll(types(own.isEmpty() ? methods.keySet() : reach(own, Set.of())));
                types.addAll(common);
            }
            byRule.put(rule.name(), types);
        }
        return byRule;
    }

    // Constructors and lambdas are neither inherited nor overridden.
    private static MethodKey loose(MethodKey key) {
        return key.name().startsWith("<") || key.name().startsWith("lambda$")
                ? key
                : new MethodKey("", key.name(), key.descriptor());
    }

    private Set<MethodKey> reach(Set<MethodKey> from, Set<MethodKey> onlyIfCalled) {
        var seen = new HashSet<>(from);
        var open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            var node = node(open.remove());
            Stream.concat(node.calls().stream(), node.handles().stream().filter(key -> !onlyIfCalled.contains(key)))
                    .filter(key -> methods.containsKey(key) && seen.add(key))
                    .forEach(open::add);
        }
        return seen;
    }

    private Set<String> types(Set<MethodKey> keys) {
        return keys.stream().flatMap(key -> node(key).types().stream()).collect(Collectors.toSet());
    }

    private Node node(MethodKey key) {
        return nodes.computeIfAbsent(key, _ -> {
            var node = new Node(new HashSet<>(), new ArrayList<>(), new ArrayList<>());
            methods.getOrDefault(key, List.of()).forEach(method -> read(method, node));
            return node;
        });
    }

    private void read(MethodModel method, Node node) {
        var used = new ArrayList<MethodKey>();
        method.code()
                .ifPresent(code -> code.forEach(element -> {
                    if (element instanceof InvokeInstruction call) {
                        used.add(MethodKey.of(call));
                        node.calls().add(loose(used.getLast()));
                    } else if (element instanceof InvokeDynamicInstruction dynamic) {
                        for (var handle : MethodKey.handles(dynamic)) {
                            used.add(handle);
                            node.handles().add(loose(handle));
                        }
                    }
                }));
        if (used.stream().anyMatch(RuleWaits::mayCreateTask)) {
            node.types().add(Names.OWN_TASKS);
        }
        if (used.stream().anyMatch(key -> WAITING.contains(key.name()) || key.waitsForLink())) {
            var scan = new WaitScan(wires);
            scan.read(method).forEach(wait -> node.types().add(wait.type()));
            if (scan.isUncertain()) {
                node.types().addAll(awaited);
            }
        }
    }

    // An agent creates tasks for approvals.
    private static boolean mayCreateTask(MethodKey key) {
        return key.owner().equals("kontor/sdk/AiAgent")
                || (key.owner().equals("kontor/sdk/Users") && key.name().equals("decide"));
    }
}

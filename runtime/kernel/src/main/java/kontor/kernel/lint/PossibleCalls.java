package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.model.RuleModel;

/**
 * The code that each rule may execute. Retention and compensation rely on it, so it errs towards more: a call may reach every method with
 * its name and descriptor, and code that no rule visibly calls, such as a lambda in a field, counts for all rules.
 */
final class PossibleCalls {
    private static final Set<String> INERT = Set.of(
            "java/lang/Object", "java/lang/Record", "java/lang/Enum", "java/io/Serializable", "kontor/sdk/Business");

    private final Map<MethodKey, List<Node>> methods = new HashMap<>();
    private final Map<String, Set<MethodKey>> byRule = new HashMap<>();
    private final Set<MethodKey> common;

    /** A method, and those that it calls and refers to. */
    private record Node(MethodModel method, List<MethodKey> calls, List<MethodKey> handles) {}

    PossibleCalls(Collection<ClassModel> classes, Collection<RuleModel> rules, RuleFacts facts) {
        var byName = new HashMap<String, ClassModel>();
        classes.forEach(type -> byName.put(type.thisClass().asInternalName(), type));
        for (var type : classes) {
            var callbacks = isCalledBack(type, byName) ? callbacks(type) : List.<MethodKey>of();
            for (var method : type.methods()) {
                var node = read(method);
                if (method.methodName().equalsString("<init>")) {
                    node.calls().addAll(callbacks);
                }
                methods.computeIfAbsent(loose(MethodKey.of(type, method)), _ -> new ArrayList<>())
                        .add(node);
            }
        }
        var allBodies = new HashSet<MethodKey>();
        for (var rule : rules) {
            if (!rule.name().startsWith(BuiltIn.class.getSimpleName() + ".") && facts.lambda(rule) != null) {
                var bodies = facts.bodiesOf(rule).stream()
                        .map(PossibleCalls::loose)
                        .filter(methods::containsKey)
                        .collect(Collectors.toSet());
                allBodies.addAll(bodies);
                // A rule whose body is not among the classes may do whatever these do.
                byRule.put(rule.name(), bodies.isEmpty() ? methods.keySet() : reach(bodies, Set.of()));
            }
        }
        var unclaimed = new HashSet<>(methods.keySet());
        unclaimed.removeAll(reach(allBodies, Set.of()));
        // A constructor refers to the bodies of its rules without calling them.
        common = reach(unclaimed, allBodies);
    }

    /**
     * Returns what a scan finds in the code of each of the businesses' rules, by the rule's name.
     *
     * @param scan is given a method, and those that it calls or refers to
     */
    <T> Map<String, Set<T>> find(BiFunction<MethodModel, List<MethodKey>, Set<T>> scan) {
        var found = new HashMap<MethodKey, Set<T>>();
        methods.forEach((key, all) -> all.forEach(node -> {
            var inMethod = scan.apply(
                    node.method(),
                    Stream.concat(node.calls().stream(), node.handles().stream())
                            .toList());
            if (!inMethod.isEmpty()) {
                found.computeIfAbsent(key, _ -> new HashSet<>()).addAll(inMethod);
            }
        }));
        var result = new HashMap<String, Set<T>>();
        byRule.forEach((rule, own) -> result.put(
                rule,
                found.entrySet().stream()
                        .filter(one -> own.contains(one.getKey()) || common.contains(one.getKey()))
                        .flatMap(one -> one.getValue().stream())
                        .collect(Collectors.toSet())));
        return result;
    }

    /** Whether the JDK or a library may call the objects of a class, as it does a {@code Consumer}. Who creates one then counts as its caller. */
    private static boolean isCalledBack(ClassModel type, Map<String, ClassModel> own) {
        return Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(ClassEntry::asInternalName)
                .anyMatch(parent -> own.get(parent) instanceof ClassModel model
                        ? isCalledBack(model, own)
                        : !INERT.contains(parent));
    }

    private static List<MethodKey> callbacks(ClassModel type) {
        return type.methods().stream()
                .filter(method -> !method.flags().has(AccessFlag.PRIVATE)
                        && !method.flags().has(AccessFlag.STATIC))
                .filter(method -> !method.methodName().equalsString("<init>"))
                .map(method -> MethodKey.of(type, method))
                .toList();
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
            methods.getOrDefault(open.remove(), List.of()).stream()
                    .flatMap(node -> Stream.concat(
                            node.calls().stream().map(PossibleCalls::loose),
                            node.handles().stream()
                                    .map(PossibleCalls::loose)
                                    .filter(key -> !onlyIfCalled.contains(key))))
                    .filter(key -> methods.containsKey(key) && seen.add(key))
                    .forEach(open::add);
        }
        return seen;
    }

    private static Node read(MethodModel method) {
        var node = new Node(method, new ArrayList<>(), new ArrayList<>());
        method.code()
                .ifPresent(code -> code.forEach(element -> {
                    if (element instanceof InvokeInstruction call) {
                        node.calls().add(MethodKey.of(call));
                    } else if (element instanceof InvokeDynamicInstruction dynamic) {
                        node.handles().addAll(MethodKey.handles(dynamic));
                    }
                }));
        return node;
    }
}

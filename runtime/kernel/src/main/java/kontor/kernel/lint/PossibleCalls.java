package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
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
 * The code that each rule may execute, for retention and compensation: what it reaches in {@link OwnCalls}, and the code that no rule
 * visibly calls, which counts for all.
 */
final class PossibleCalls {
    private final UseIndex uses;
    private final Map<String, List<Method>> byRule = new HashMap<>();
    private final List<Method> common;

    PossibleCalls(OwnCalls graph, Collection<ClassModel> classes, Collection<RuleModel> rules, RuleFacts facts) {
        this.uses = graph.uses();
        var all = classes.stream()
                .flatMap(type -> type.methods().stream().map(method -> MethodKey.of(type, method)))
                // The compiler's method names every serializable lambda, and nothing calls it.
                .filter(key -> !key.name().equals("$deserializeLambda$"))
                .toList();
        var bodies = new HashSet<MethodKey>();
        var claimed = new HashSet<MethodKey>();
        for (var rule : rules) {
            if (!rule.name().startsWith(BuiltIn.class.getSimpleName() + ".") && facts.lambda(rule) != null) {
                // A method reference may lead to an override.
                var reached = graph.from(facts.bodiesOf(rule).stream()
                        .flatMap(body -> graph.targets(new Use.Call(body, true, 0)))
                        .toList());
                bodies.addAll(facts.bodiesOf(rule));
                reached.forEach(method -> claimed.add(method.key()));
                // A rule whose body is not among the classes may do whatever these do.
                byRule.put(rule.name(), reached.isEmpty() ? graph.from(all) : reached);
            }
        }
        // A constructor refers to the bodies of its rules without calling them.
        common = graph.from(
                all.stream().filter(key -> !claimed.contains(key)).toList(),
                use -> !(use instanceof Use.Lambda lambda
                        && bodies.contains(lambda.call().target())));
    }

    /**
     * Returns what a scan finds in the code of each of the businesses' rules, by the rule's name.
     *
     * @param scan is given a method, and those that it calls or refers to
     */
    <T> Map<String, Set<T>> find(BiFunction<MethodModel, List<MethodKey>, Set<T>> scan) {
        var found = new HashMap<MethodKey, Set<T>>();
        var result = new HashMap<String, Set<T>>();
        byRule.forEach((rule, own) ->
                result.put(
                        rule,
                        Stream.concat(own.stream(), common.stream())
                                .flatMap(method -> found
                                        .computeIfAbsent(
                                                method.key(), _ -> scan.apply(method.model(), uses.calledBy(method)))
                                        .stream())
                                .collect(Collectors.toSet())));
        return result;
    }
}

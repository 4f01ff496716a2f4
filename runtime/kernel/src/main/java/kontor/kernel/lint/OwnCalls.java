package kontor.kernel.lint;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds all of a business's own methods that a rule may execute. Unlike {@link CallWalk}, whose warnings must be rare, it errs on the
 * side of too many: a virtual call reaches every implementation, also those of objects that were read from JSON.
 */
final class OwnCalls {
    private static final Set<String> SORTING = Set.of("sort", "sorted", "naturalOrder", "reverseOrder");

    private final ClassIndex classes;
    private final UseIndex uses;
    private final Set<String> own;
    private final Map<String, List<String>> subtypes = new HashMap<>();

    /** Most methods are reached from many rules. */
    private final Map<Use, List<MethodKey>> targets = new IdentityHashMap<>();

    /** The lambdas that initialisers leave in collections, constants and objects. */
    private final List<Use.Lambda> prepared = new ArrayList<>();

    OwnCalls(ClassIndex classes, UseIndex uses, Collection<String> own) {
        this.classes = classes;
        this.uses = uses;
        this.own = Set.copyOf(own);
        for (var type : own) {
            classes.supertypes(type).stream()
                    .filter(parent -> !parent.matches("java/lang/(Object|Record|Enum|Comparable)"))
                    .forEach(parent -> subtypes.computeIfAbsent(parent, _ -> new ArrayList<>())
                            .add(type));
            for (var initialiser : uses.initialisers(type)) {
                for (var use : uses.of(initialiser)) {
                    if (use instanceof Use.Lambda lambda
                            && (lambda.holder() == null || !lambda.holder().holdsRule())) {
                        prepared.add(lambda);
                    }
                }
            }
        }
    }

    ClassIndex classes() {
        return classes;
    }

    UseIndex uses() {
        return uses;
    }

    /** Returns null for a method of a library. One that uses the language counts as own code. */
    @Nullable
    Method method(MethodKey key) {
        return own.contains(key.owner()) ? classes.resolve(key) : classes.ownMethod(key);
    }

    /** Returns the methods in the order in which the code mentions them. */
    List<Method> from(List<MethodKey> roots) {
        return from(roots, _ -> true);
    }

    List<Method> from(List<MethodKey> roots, Predicate<Use> isFollowed) {
        var seen = new HashSet<MethodKey>();
        var found = new ArrayList<Method>();
        var waiting = new ArrayDeque<>(roots);
        while (!waiting.isEmpty()) {
            var method = method(waiting.removeFirst());
            if (method != null && seen.add(method.key())) {
                found.add(method);
                for (var use : uses.of(method).reversed()) {
                    if (isFollowed.test(use)) {
                        targets.computeIfAbsent(use, _ -> targets(use).toList())
                                .reversed()
                                .forEach(waiting::addFirst);
                    }
                }
            }
        }
        return found;
    }

    Stream<MethodKey> targets(Use use) {
        return switch (use) {
            case Use.Lambda lambda -> implementations(lambda.call());
            case Use.Read read -> uses.heldBy(read.field()).stream().flatMap(this::targets);
            case Use.Call call ->
                Stream.concat(
                        implementations(call),
                        prepared.stream()
                                .filter(lambda ->
                                        lambda.type().equals(call.target().owner()))
                                .flatMap(this::targets));
        };
    }

    private Stream<MethodKey> implementations(Use.Call call) {
        var target = call.target();
        if (target.name().equals("<init>") && isCalledBack(target.owner())) {
            return classes.methods(target.owner(), null).stream().map(Method::key);
        }
        var others = call.isVirtual() ? subtypes.getOrDefault(target.owner(), List.of()) : List.<String>of();
        var direct = Stream.concat(Stream.of(target.owner()), others.stream())
                .map(type -> new MethodKey(type, target.name(), target.descriptor()));
        // The JDK calls these when it sorts.
        return SORTING.contains(target.name())
                ? Stream.concat(
                        direct,
                        subtypes.keySet().stream()
                                .flatMap(type -> Stream.of("compareTo", "compare")
                                        .flatMap(name -> classes.methods(type, name).stream()))
                                .map(Method::key))
                : direct;
    }

    private boolean isCalledBack(String type) {
        return (own.contains(type) || classes.isOwn(type))
                && classes.supertypes(type).stream()
                        .anyMatch(
                                parent -> !classes.isOwn(parent)
                                        && !parent.matches(
                                                "java/(lang/(Object|Record|Enum|Comparable)|io/Serializable)|kontor/sdk/Business"));
    }
}

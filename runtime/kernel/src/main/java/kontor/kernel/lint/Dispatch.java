package kontor.kernel.lint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pairs virtual calls with the objects and lambdas that may receive them, in whichever order the two are found. Only
 * classes that the code instantiates count (rapid type analysis).
 */
final class Dispatch {
    private final ClassIndex classes;
    private final Map<String, List<Site>> calls = new HashMap<>();
    private final Set<List<Object>> called = new HashSet<>();
    private final Map<String, Set<String>> instances = new HashMap<>();
    private final Set<Use.Lambda> lambdas = new LinkedHashSet<>();

    /** A call and the code that may receive it. Each pair is returned once, when its second half is added. */
    sealed interface Pair {}

    record OfMethod(MethodKey method, Frame from) implements Pair {}

    record OfLambda(Use.Lambda lambda, Frame from) implements Pair {}

    private record Site(MethodKey method, Frame from) {}

    Dispatch(ClassIndex classes) {
        this.classes = classes;
    }

    /** Adds the objects that other code has left behind, and those of its lambdas that no field holds. */
    void inherit(Dispatch earlier) {
        earlier.instances.forEach((type, made) -> instances.put(type, new LinkedHashSet<>(made)));
        earlier.lambdas.stream().filter(lambda -> lambda.holder() == null).forEach(lambdas::add);
    }

    List<Pair> call(MethodKey method, Frame from) {
        if (!called.add(List.of(method, from.inBody(), from.libraryDepth()))) {
            return List.of();
        }
        calls.computeIfAbsent(method.owner(), _ -> new ArrayList<>()).add(new Site(method, from));
        return receivers(method, from);
    }

    /** Returns all pairs that a call has so far, without adding the call. */
    List<Pair> receivers(MethodKey method, Frame from) {
        var pairs = new ArrayList<Pair>();
        var site = new Site(method, from);
        instancesOf(method.owner()).forEach(type -> pair(site, type, pairs));
        lambdas.forEach(lambda -> pair(site, lambda, pairs));
        return pairs;
    }

    Set<String> instancesOf(String type) {
        return instances.getOrDefault(type, Set.of());
    }

    List<Use.Lambda> lambdasOf(String type) {
        return lambdas.stream().filter(lambda -> lambda.type().equals(type)).toList();
    }

    List<Pair> instance(String type) {
        var pairs = new ArrayList<Pair>();
        for (var supertype : classes.supertypes(type)) {
            // Any library's object is an Object, a Map or a Closeable.
            if ((classes.isOwn(type) || classes.type(supertype) != null)
                    && instances
                            .computeIfAbsent(supertype, _ -> new LinkedHashSet<>())
                            .add(type)) {
                sites(supertype).forEach(site -> pair(site, type, pairs));
            }
        }
        return pairs;
    }

    List<Pair> lambda(Use.Lambda lambda) {
        var pairs = new ArrayList<Pair>();
        if (lambdas.add(lambda)) {
            classes.supertypes(lambda.type()).forEach(type -> sites(type).forEach(site -> pair(site, lambda, pairs)));
        }
        return pairs;
    }

    private List<Site> sites(String type) {
        return calls.getOrDefault(type, List.of());
    }

    private static void pair(Site site, String type, List<Pair> pairs) {
        pairs.add(new OfMethod(
                new MethodKey(type, site.method().name(), site.method().descriptor()), site.from()));
    }

    private void pair(Site site, Use.Lambda lambda, List<Pair> pairs) {
        if (lambda.name().equals(site.method().name())
                && classes.supertypes(lambda.type()).contains(site.method().owner())) {
            pairs.add(new OfLambda(lambda, site.from()));
        }
    }
}

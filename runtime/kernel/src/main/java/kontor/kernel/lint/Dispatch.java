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
    private final Receiver receiver;
    private final Map<String, List<Site>> calls = new HashMap<>();
    private final Set<List<Object>> called = new HashSet<>();
    private final Map<String, Set<String>> instances = new HashMap<>();
    private final Set<Use.Lambda> lambdas = new LinkedHashSet<>();

    /** Is told of each pair. */
    interface Receiver {
        void method(ReachableCode.Key method, Frame from);

        void lambda(Use.Lambda lambda, Frame from);
    }

    private record Site(ReachableCode.Key method, Frame from) {}

    Dispatch(ClassIndex classes, Receiver receiver) {
        this.classes = classes;
        this.receiver = receiver;
    }

    /** Adds the objects that other code has left behind, and those of its lambdas that no field holds. */
    void inherit(Dispatch earlier) {
        earlier.instances.forEach((type, made) -> instances.put(type, new LinkedHashSet<>(made)));
        earlier.lambdas.stream().filter(lambda -> lambda.holder() == null).forEach(lambdas::add);
    }

    void call(ReachableCode.Key method, Frame from) {
        if (called.add(List.of(method, from.inBody(), from.libraryDepth()))) {
            var site = new Site(method, from);
            calls.computeIfAbsent(method.owner(), _ -> new ArrayList<>()).add(site);
            List.copyOf(instances.getOrDefault(method.owner(), Set.of())).forEach(type -> pair(site, type));
            List.copyOf(lambdas).forEach(lambda -> pair(site, lambda));
        }
    }

    void instance(String type) {
        for (var supertype : classes.supertypes(type)) {
            // Any library's object is an Object, a Map or a Closeable.
            if ((classes.isOwn(type) || classes.type(supertype) != null)
                    && instances
                            .computeIfAbsent(supertype, _ -> new LinkedHashSet<>())
                            .add(type)) {
                sites(supertype).forEach(site -> pair(site, type));
            }
        }
    }

    void lambda(Use.Lambda lambda) {
        if (lambdas.add(lambda)) {
            classes.supertypes(lambda.type()).forEach(type -> sites(type).forEach(site -> pair(site, lambda)));
        }
    }

    private List<Site> sites(String type) {
        return List.copyOf(calls.getOrDefault(type, List.of()));
    }

    private void pair(Site site, String type) {
        receiver.method(
                new ReachableCode.Key(type, site.method().name(), site.method().descriptor()), site.from());
    }

    private void pair(Site site, Use.Lambda lambda) {
        if (lambda.name().equals(site.method().name())
                && classes.supertypes(lambda.type()).contains(site.method().owner())) {
            receiver.lambda(lambda, site.from());
        }
    }
}

package kontor.kernel.lint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The calls, reads and lambdas in the methods of a release. Each method is read once. */
final class UseIndex {
    private final ClassIndex classes;
    private final Bodies bodies;
    private final Map<MethodKey, List<Use>> uses = new HashMap<>();

    UseIndex(ClassIndex classes) {
        this.classes = classes;
        this.bodies = new Bodies(classes::ownMethod);
    }

    List<Use> of(Method method) {
        return uses.computeIfAbsent(method.key(), _ -> {
            try {
                return UseReader.read(
                        method, number -> classes.isOwn(method.key().owner()) && bodies.isBody(method, number));
            } catch (IllegalArgumentException damaged) {
                return List.of();
            }
        });
    }

    /** Returns the lambdas that a class's constructors and static initialiser put into a field. */
    List<Use.Lambda> heldBy(Use.Field field) {
        return classes.supertypes(field.owner()).stream()
                .filter(classes::isOwn)
                .flatMap(owner -> initialisers(owner).stream())
                .flatMap(method -> of(method).stream())
                .filter(Use.Lambda.class::isInstance)
                .map(Use.Lambda.class::cast)
                .filter(lambda ->
                        lambda.holder() != null && lambda.holder().name().equals(field.name()))
                .toList();
    }

    List<Method> initialisers(String owner) {
        var all = new ArrayList<>(classes.methods(owner, "<clinit>"));
        all.addAll(classes.methods(owner, "<init>"));
        return all;
    }
}

package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The methods that make up a rule's body, in the order in which they are found: the body itself, its lambdas, and the
 * methods that it calls in its own package and subpackages.
 */
final class ReachableCode {
    private final Function<String, @Nullable ClassModel> classes;
    private final String home;
    private final Map<MethodKey, Integer> indexes = new HashMap<>();
    private final List<Method> found = new ArrayList<>();
    /** Null if bodies are followed like other lambdas. */
    private final @Nullable Bodies exempt;

    ReachableCode(Function<String, @Nullable ClassModel> classes, String owner, String name, String descriptor) {
        this(classes, new MethodKey(owner, name, descriptor), null);
    }

    private ReachableCode(Function<String, @Nullable ClassModel> classes, MethodKey body, @Nullable Bodies exempt) {
        this.classes = classes;
        this.home = body.owner().substring(0, body.owner().lastIndexOf('/') + 1);
        this.exempt = exempt;
        visit(body);
        for (int next = 0; next < found.size(); next++) {
            follow(found.get(next));
        }
    }

    /** Returns the part that a replay executes: without the methods that only {@link Bodies} reach. */
    ReachableCode replayed() {
        return found.isEmpty()
                ? this
                : new ReachableCode(classes, methods().getFirst().key(), new Bodies(this::method));
    }

    List<Method> methods() {
        return Collections.unmodifiableList(found);
    }

    /** Returns the index of a method in {@link #methods}, or -1 if it is not reachable. */
    int index(MethodKey key) {
        return indexes.getOrDefault(key, -1);
    }

    private @Nullable Method method(MethodKey key) {
        return indexes.get(key) instanceof Integer index ? found.get(index) : null;
    }

    /** Returns a class of the rule's own business, or null for any other class. */
    @Nullable
    ClassModel own(String name) {
        return contains(name) ? classes.apply(name) : null;
    }

    /** Whether a class is in the rule's package or one of its subpackages. */
    boolean contains(String name) {
        // The unnamed package has no subpackages: its empty prefix would match every class.
        return home.isEmpty() ? name.indexOf('/') < 0 : name.startsWith(home);
    }

    private void visit(MethodKey key) {
        var owner = indexes.containsKey(key) ? null : own(key.owner());
        if (owner == null) {
            return;
        }
        for (var method : owner.methods()) {
            if (method.methodName().equalsString(key.name())
                    && method.methodType().equalsString(key.descriptor())) {
                indexes.put(key, found.size());
                found.add(new Method(key, owner, method));
            }
        }
    }

    private void follow(Method method) {
        int dynamicCalls = 0;
        for (var element : method.model().code().map(CodeModel::elementList).orElse(List.of())) {
            switch (element) {
                case InvokeInstruction call -> visit(MethodKey.of(call));
                case InvokeDynamicInstruction dynamic -> {
                    if (exempt == null || !exempt.isBody(method, dynamicCalls++)) {
                        MethodKey.handles(dynamic).forEach(this::visit);
                    }
                }
                case NewObjectInstruction made -> anonymous(made.className().asInternalName());
                default -> {
                    // Calls no method.
                }
            }
        }
    }

    // Instantiating an anonymous class makes all its methods reachable.
    private void anonymous(String name) {
        var model = isAnonymous(name) ? own(name) : null;
        if (model != null && (exempt == null || !Bodies.isImplementedBy(model))) {
            model.methods().forEach(method -> visit(MethodKey.of(model, method)));
        }
    }

    static boolean isAnonymous(String name) {
        var last = name.substring(name.lastIndexOf('$') + 1);
        return last.length() < name.length() && !last.isEmpty() && last.chars().allMatch(Character::isDigit);
    }
}

package kontor.kernel.lint;

import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the lambdas that are passed together with a constant name, as to {@code step} or to a business's own wrapper of it. Without a name, as
 * for {@code all}, they are listed under {@code all()}. */
final class NamedBodies implements Operands.Interpreter {
    private static final int HASH_LENGTH = 5;

    private final ClassIndex classes;
    private final Map<String, List<String>> hashes = new HashMap<>();

    private NamedBodies(ClassIndex classes) {
        this.classes = classes;
    }

    /** Returns the hashes of the lambdas by name, in the order of the code. */
    static Map<String, List<String>> in(List<Method> methods, ClassIndex classes) {
        var bodies = new NamedBodies(classes);
        methods.forEach(method -> method.model().code().ifPresent(code -> Operands.follow(code, bodies)));
        return bodies.hashes;
    }

    @Override
    public Object field(FieldInstruction load) {
        return Operands.UNKNOWN;
    }

    @Override
    public Object constant(ConstantInstruction load) {
        return load.constantValue();
    }

    @Override
    public Object dynamic(InvokeDynamicInstruction call, List<Object> captured) {
        var handles = MethodKey.handles(call);
        return handles.isEmpty() ? Operands.UNKNOWN : handles.getFirst();
    }

    @Override
    public Object call(InvokeInstruction call, List<Object> arguments, int line) {
        if (!arguments.isEmpty() && arguments.getLast() instanceof MethodKey body) {
            arguments.stream()
                    .filter(String.class::isInstance)
                    .findFirst()
                    .or(() -> Optional.of(call.name().stringValue() + "()")
                            .filter(_ -> call.owner().name().equalsString("kontor/sdk/Do")))
                    .ifPresent(name -> hashes.computeIfAbsent((String) name, _ -> new ArrayList<>())
                            .add(hash(body)));
        }
        return Operands.UNKNOWN;
    }

    private String hash(MethodKey body) {
        return Fingerprint.ofBody(new ReachableCode(classes::type, body.owner(), body.name(), body.descriptor()))
                .substring(0, HASH_LENGTH);
    }
}

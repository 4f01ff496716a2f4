package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the classes of the kernel that a constructor or field initializer gives {@code this}, or a lambda that holds it. */
public final class Escapes implements Operands.Interpreter {
    private static final Object THIS = new Object();

    private final Set<String> receivers = new TreeSet<>();

    private Escapes() {}

    /** Returns the internal names of these classes. */
    public static Set<String> from(ClassModel type) {
        var escapes = new Escapes();
        type.methods().stream()
                .filter(method -> method.methodName().equalsString("<init>"))
                .flatMap(method -> method.code().stream())
                .forEach(code -> Operands.follow(code, escapes, Map.of(0, THIS)));
        return escapes.receivers;
    }

    @Override
    public Object field(FieldInstruction load) {
        return Operands.UNKNOWN;
    }

    @Override
    public Object call(InvokeInstruction call, List<Object> arguments, int line) {
        var given = call.opcode() == Opcode.INVOKESTATIC ? arguments : arguments.subList(1, arguments.size());
        if (given.contains(THIS) && call.owner().asInternalName().startsWith("kontor/kernel/")) {
            receivers.add(call.owner().asInternalName());
        }
        return Operands.UNKNOWN;
    }

    @Override
    public Object dynamic(InvokeDynamicInstruction call, List<Object> captured) {
        return captured.contains(THIS) ? THIS : Operands.UNKNOWN;
    }
}

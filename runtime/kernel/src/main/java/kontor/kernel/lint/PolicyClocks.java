package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.model.Model;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Finds the policies that are computed from the clock, also through variables, fields and methods. A field is taken to depend on all code
 * since the previous assignment of a field, which is how initialisers are compiled.
 */
final class PolicyClocks {
    /** The methods and fields whose values depend on the clock. */
    private final Set<MethodKey> timed = new HashSet<>();

    private final Set<String> policies = new TreeSet<>();

    private PolicyClocks() {}

    /** Returns their names. */
    static Set<String> in(List<ClassModel> classes) {
        var scan = new PolicyClocks();
        int known;
        do {
            known = scan.timed.size();
            classes.forEach(type -> type.methods().forEach(method -> scan.read(type, method)));
        } while (scan.timed.size() > known);
        return scan.policies;
    }

    static String warning(String policy) {
        return Code.CLOCK_IN_POLICY + " " + problem(policy);
    }

    /** Refuses (KON-1135) such a policy if it has the meaning of edition 2. */
    static void refuseNarrow(Set<String> policies, Model model) {
        for (var name : policies) {
            // The name of a nested class begins with those of the outer ones.
            if (model.policies().entrySet().stream()
                    .anyMatch(one -> one.getValue().isNarrow() && ("." + name).endsWith("." + one.getKey()))) {
                throw new KontorException(Code.INVALID_POLICY, problem(name));
            }
        }
    }

    private static String problem(String policy) {
        return "the policy " + policy
                + " reads the clock, but only once, when it is loaded, so that time never advances;"
                + " use until(field) or since(field), which compare with the time of each request";
    }

    private void read(ClassModel type, MethodModel method) {
        var variables = new BitSet();
        var isTimed = false;
        for (var element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            switch (element) {
                case InvokeInstruction call -> isTimed |= isTimed(MethodKey.of(call));
                case InvokeDynamicInstruction dynamic ->
                    isTimed |= MethodKey.handles(dynamic).stream().anyMatch(this::isTimed);
                case LoadInstruction load -> isTimed |= variables.get(load.slot());
                case StoreInstruction store -> variables.set(store.slot(), isTimed || variables.get(store.slot()));
                case FieldInstruction field
                when field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC -> {
                    if (isTimed) {
                        assign(keyOf(field));
                    }
                    isTimed = false;
                }
                case FieldInstruction field -> isTimed |= timed.contains(keyOf(field));
                default -> {}
            }
        }
        if (isTimed) {
            timed.add(MethodKey.of(type, method));
        }
    }

    private boolean isTimed(MethodKey method) {
        return timed.contains(method)
                || method.owner().equals("java/time/InstantSource")
                || ForbiddenCall.CLOCK.equals(ForbiddenCall.of(method.owner(), method.name(), method.descriptor()));
    }

    private void assign(MethodKey field) {
        timed.add(field);
        if (field.descriptor().startsWith("Lkontor/sdk/Policy")) {
            policies.add(
                    field.owner().substring(field.owner().lastIndexOf('/') + 1).replace('$', '.') + "." + field.name());
        }
    }

    private static MethodKey keyOf(FieldInstruction field) {
        return new MethodKey(
                field.owner().asInternalName(),
                field.name().stringValue(),
                field.type().stringValue());
    }
}

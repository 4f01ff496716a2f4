package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the rules that never call {@code undo}. Their steps can be interrupted, because no compensation waits for the result. */
final class UndoScan {
    private final Set<String> without = new HashSet<>();
    private final Set<String> attributed = new HashSet<>();

    /** The methods of a rule that call {@code undo}. Nothing is known about a rule whose code could not be read. */
    record Calls(List<String> callers, boolean isKnown) {
        static Calls in(List<Method> methods) {
            var callers = methods.stream()
                    .filter(method -> callsUndo(method.model()))
                    .map(method -> name(method.key().owner(), method.model()));
            return new Calls(callers.toList(), !methods.isEmpty());
        }
    }

    void add(String fingerprint, Calls calls) {
        attributed.addAll(calls.callers());
        if (calls.callers().isEmpty() && calls.isKnown()) {
            without.add(fingerprint);
        }
    }

    /** Returns their fingerprints. There are none if a call could not be traced to a rule, as one behind an interface. */
    Set<String> rulesWithoutUndo(Collection<ClassModel> classes) {
        for (var type : classes) {
            for (var method : type.methods()) {
                if (callsUndo(method)
                        && !attributed.contains(name(type.thisClass().asInternalName(), method))) {
                    return Set.of();
                }
            }
        }
        return Set.copyOf(without);
    }

    private static String name(String owner, MethodModel method) {
        return owner + "." + method.methodName().stringValue()
                + method.methodType().stringValue();
    }

    static boolean callsUndo(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .anyMatch(element -> element instanceof InvokeInstruction call
                        && call.name().equalsString("undo")
                        && call.owner().asInternalName().startsWith("kontor/sdk/"));
    }
}

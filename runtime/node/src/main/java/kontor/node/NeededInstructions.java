package kontor.node;

import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Selects the instructions of a method whose classes must exist; see {@link MissingClasses}. */
final class NeededInstructions {
    private static final Set<String> CATCH_A_MISSING_CLASS =
            Set.of("java/lang/NoClassDefFoundError", "java/lang/LinkageError", "java/lang/ClassNotFoundException");

    private static final Set<Opcode.Kind> DECISIONS = Set.of(
            Opcode.Kind.BRANCH,
            Opcode.Kind.TABLE_SWITCH,
            Opcode.Kind.LOOKUP_SWITCH,
            Opcode.Kind.RETURN,
            Opcode.Kind.THROW_EXCEPTION,
            Opcode.Kind.DISCONTINUED_JSR);

    private NeededInstructions() {}

    /** An instruction; its line is 0 if the class file does not say it. */
    record Step(Instruction instruction, int line) {}

    /**
     * Omits the blocks that are prepared for a missing class. In a library that is any block with a {@code catch}, and
     * everything after the first decision.
     */
    static List<Step> of(CodeModel code, boolean isOwn) {
        var guards = code.exceptionHandlers().stream()
                .filter(handler -> guards(handler, isOwn))
                .toList();
        var steps = new ArrayList<Step>();
        int line = 0;
        int open = 0;
        for (var element : code) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof LabelTarget target) {
                for (var guard : guards) {
                    open += guard.tryStart().equals(target.label()) ? 1 : 0;
                    open -= guard.tryEnd().equals(target.label()) ? 1 : 0;
                }
            } else if (element instanceof Instruction instruction) {
                if (!isOwn && DECISIONS.contains(instruction.opcode().kind())) {
                    break;
                }
                if (open == 0) {
                    steps.add(new Step(instruction, line));
                }
            }
        }
        return steps;
    }

    private static boolean guards(ExceptionCatch handler, boolean isOwn) {
        return handler.catchType()
                .filter(type -> !isOwn || CATCH_A_MISSING_CLASS.contains(type.asInternalName()))
                .isPresent();
    }
}

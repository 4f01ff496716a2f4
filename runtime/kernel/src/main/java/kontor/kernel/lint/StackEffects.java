package kontor.kernel.lint;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.util.Set;

/** What the instructions that only compute or move operands do to their {@link Origins}. */
final class StackEffects {
    private final Origins origins;

    private StackEffects(Origins origins) {
        this.origins = origins;
    }

    static void apply(CodeElement element, Origins origins) {
        new StackEffects(origins).take(element);
    }

    private void take(CodeElement element) {
        switch (element) {
            case ConstantInstruction load ->
                origins.push(Set.of(), load.typeKind().slotSize());
            case NewMultiArrayInstruction array -> replace(array.dimensions(), 1);
            case ArrayLoadInstruction load -> replace(2, load.typeKind().slotSize());
            case ConvertInstruction convert ->
                replace(convert.fromType().slotSize(), convert.toType().slotSize());
            case OperatorInstruction operator -> operate(operator);
            case StackInstruction move -> move(move.opcode());
            case MonitorInstruction _ -> origins.pop(1);
            default -> {
                // It leaves the stack as it is, or replaces one word.
            }
        }
    }

    private void replace(int taken, int left) {
        origins.push(origins.pop(taken), left);
    }

    private void operate(OperatorInstruction operator) {
        var name = operator.opcode().name();
        int size = operator.opcode() == Opcode.ARRAYLENGTH
                ? 1
                : operator.typeKind().slotSize();
        if (name.contains("CMP")) {
            replace(name.startsWith("F") ? 2 : 4, 1);
        } else if (name.contains("SH")) {
            replace(size + 1, size);
        } else if (operator.opcode() != Opcode.ARRAYLENGTH && !name.endsWith("NEG")) {
            replace(2 * size, size);
        }
    }

    private void move(Opcode opcode) {
        var name = opcode.name();
        int words = name.startsWith("2", 3) ? 2 : 1;
        if (opcode == Opcode.SWAP) {
            origins.swap();
        } else if (name.startsWith("POP")) {
            origins.pop(words);
        } else {
            origins.duplicate(words, name.contains("_X") ? name.charAt(name.length() - 1) - '0' : 0);
        }
    }
}

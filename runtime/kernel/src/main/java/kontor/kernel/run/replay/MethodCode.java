package kontor.kernel.run.replay;

import java.lang.classfile.ClassFile;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.RuleAnalysis;
import kontor.sdk.builtin.API;
import org.jspecify.annotations.Nullable;

/** The instructions of a loaded method, by their index. There is one instance for each method. */
final class MethodCode {
    private static final ClassValue<AtomicReference<Map<String, MethodCode>>> METHODS = new ClassValue<>() {
        @Override
        protected AtomicReference<Map<String, MethodCode>> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    final Class<?> owner;
    final String signature;
    final int parameterSlots;
    private final List<Placed> instructions = new ArrayList<>();
    private final Map<Label, Integer> labels = new HashMap<>();
    private final List<ExceptionCatch> catches = new ArrayList<>();

    private record Placed(Instruction instruction, int line, int offset) {}

    private MethodCode(Class<?> owner, MethodModel method) {
        this.owner = owner;
        this.signature = method.methodName().stringValue() + method.methodType().stringValue();
        this.parameterSlots = slots(method.methodTypeSymbol()) + (method.flags().has(AccessFlag.STATIC) ? 0 : 1);
        int line = -1;
        int offset = 0;
        for (var element : method.code().orElseThrow()) {
            switch (element) {
                case LineNumber number -> line = number.line();
                case LabelTarget target -> labels.put(target.label(), instructions.size());
                case ExceptionCatch handler -> catches.add(handler);
                case Instruction instruction -> {
                    instructions.add(new Placed(instruction, line, offset));
                    offset += instruction.sizeInBytes();
                }
                default -> {}
            }
        }
    }

    /** Returns a method that a business's class declares or inherits; null for any other, and for an abstract one. */
    static @Nullable MethodCode of(@Nullable Class<?> type, String signature, RuleAnalysis files) {
        if (type == null || !isFollowed(type)) {
            return null;
        }
        var declared = declaredIn(type, files).get(signature);
        return declared == null ? of(type.getSuperclass(), signature, files) : declared;
    }

    private static Map<String, MethodCode> declaredIn(Class<?> type, RuleAnalysis files) {
        var known = METHODS.get(type);
        var file = known.get() == null ? files.classFile(type) : null;
        if (file != null) {
            known.compareAndSet(
                    null,
                    ClassFile.of().parse(file).methods().stream()
                            .filter(method -> method.code().isPresent())
                            .map(method -> new MethodCode(type, method))
                            .collect(Collectors.toMap(code -> code.signature, code -> code)));
        }
        return Objects.requireNonNullElse(known.get(), Map.of());
    }

    /** Whether the result of the call at this index is dropped at once. */
    boolean discards(int index) {
        var next = at(index + 1).opcode();
        return next == Opcode.POP || (next == Opcode.CHECKCAST && discards(index + 1));
    }

    // The accessors of the one built-in reply with a secret are followed like those of a business.
    static boolean isFollowed(Class<?> type) {
        var name = type.getName();
        return !type.isHidden()
                && !type.getModule().isNamed()
                && !name.startsWith("kontor.kernel.")
                && !name.startsWith("kotlin.")
                && (!name.startsWith("kontor.sdk.") || type == API.KeyIssued.class);
    }

    static int slots(MethodTypeDesc type) {
        return type.parameterList().stream().mapToInt(MethodCode::slots).sum();
    }

    static int slots(ClassDesc type) {
        return TypeKind.from(type).slotSize();
    }

    /** Returns a class that this method names; null if it is missing. */
    @Nullable
    Class<?> load(ClassDesc type) {
        var descriptor = type.descriptorString().replace('/', '.');
        try {
            return Class.forName(
                    type.isArray() ? descriptor : descriptor.substring(1, descriptor.length() - 1),
                    false,
                    owner.getClassLoader());
        } catch (ClassNotFoundException | LinkageError missing) {
            return null;
        }
    }

    Instruction at(int index) {
        return instructions.get(index).instruction();
    }

    /** Returns the index of the call that a frame is making, or -1. The loaded method may have more instructions than its file. */
    int callOf(StackWalker.StackFrame frame, String callee) {
        int index = instructions.size() - 1;
        while (index >= 0
                && !(at(index) instanceof InvokeInstruction call
                        && call.name().equalsString(callee)
                        && instructions.get(index).line() == frame.getLineNumber()
                        && instructions.get(index).offset() <= frame.getByteCodeIndex())) {
            index--;
        }
        return index;
    }

    List<Integer> successors(int index) {
        return switch (at(index)) {
            case BranchInstruction jump when jump.opcode().name().startsWith("GOTO") -> List.of(indexOf(jump.target()));
            case BranchInstruction jump -> List.of(index + 1, indexOf(jump.target()));
            case TableSwitchInstruction choice -> targets(choice.cases(), choice.defaultTarget());
            case LookupSwitchInstruction choice -> targets(choice.cases(), choice.defaultTarget());
            case ReturnInstruction _, ThrowInstruction _, DiscontinuedInstruction _ -> List.of();
            default -> List.of(index + 1);
        };
    }

    List<Integer> handlers(int index) {
        return catches.stream()
                .filter(one -> indexOf(one.tryStart()) <= index && index < indexOf(one.tryEnd()))
                .map(one -> indexOf(one.handler()))
                .toList();
    }

    private List<Integer> targets(List<SwitchCase> cases, Label otherwise) {
        return Stream.concat(cases.stream().map(SwitchCase::target), Stream.of(otherwise))
                .map(this::indexOf)
                .toList();
    }

    private int indexOf(Label label) {
        return labels.getOrDefault(label, instructions.size());
    }
}

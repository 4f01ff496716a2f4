package kontor.kernel.run.replay;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The variables and operands of a method that depend on a lost secret, before one of its instructions. */
final class TaintState {
    /** How a value depends on a lost secret, from least to most. */
    enum Taint {
        NONE,
        /** It contains a result whose other components are true. */
        HOLDER,
        /** It is the secret, or was computed from it. */
        SECRET;

        Taint or(Taint other) {
            return compareTo(other) >= 0 ? this : other;
        }

        /** The taint of what unknown code computes from the value. */
        Taint read() {
            return this == NONE ? NONE : SECRET;
        }
    }

    /**
     * The content of a slot.
     *
     * @param origin the instruction that produced it, which stands for the object
     * @param lambda its code, if it is a lambda
     */
    record Value(
            Taint taint, @Nullable Object origin, @Nullable MethodCode lambda, List<Value> captured) {
        static Value of(Taint taint) {
            return new Value(taint, null, null, List.of());
        }

        Value with(Taint more) {
            return new Value(taint.or(more), origin, lambda, captured);
        }

        Value or(Value other) {
            return Objects.equals(lambda, other.lambda) && captured.size() == other.captured.size()
                    ? new Value(
                            taint.or(other.taint),
                            origin,
                            lambda,
                            IntStream.range(0, captured.size())
                                    .mapToObj(i -> captured.get(i).or(other.captured.get(i)))
                                    .toList())
                    : new Value(taint.or(other.taint), origin, null, List.of());
        }
    }

    final Map<Integer, Value> locals = new HashMap<>();
    final List<Value> stack = new ArrayList<>();

    /** What was put into objects, by their origin. */
    private final Map<Object, Taint> contents = new HashMap<>();

    /** Whether a condition on a secret has chosen the path . Any later value may depend on it. */
    boolean decided;

    TaintState copy() {
        var copy = entering(List.of());
        copy.locals.putAll(locals);
        copy.stack.addAll(stack);
        return copy;
    }

    /** Returns the state in which a method that is called from here begins. */
    TaintState entering(List<Value> arguments) {
        var entry = new TaintState();
        entry.takeEffects(this);
        arguments.forEach(argument -> entry.locals.put(entry.locals.size(), argument));
        return entry;
    }

    void takeEffects(TaintState other) {
        other.contents.forEach((origin, taint) -> contents.merge(origin, taint, Taint::or));
        decided |= other.decided;
    }

    /** Returns the state where two paths meet. Null stands for a path that cannot be taken. */
    static @Nullable TaintState join(@Nullable TaintState one, @Nullable TaintState other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        var both = one.copy();
        both.takeEffects(other);
        other.locals.forEach((slot, value) -> both.locals.merge(slot, other.current(value), Value::or));
        for (int i = 0; i < Math.min(both.stack.size(), other.stack.size()); i++) {
            both.stack.set(i, both.stack.get(i).or(other.current(other.stack.get(i))));
        }
        return both;
    }

    boolean isSame(TaintState other) {
        return decided == other.decided
                && locals.equals(other.locals)
                && stack.equals(other.stack)
                && contents.equals(other.contents);
    }

    private Value current(Value value) {
        return value.with(contents.getOrDefault(value.origin(), Taint.NONE));
    }

    static Taint taintOf(List<Value> values) {
        return values.stream().map(Value::taint).reduce(Taint.NONE, Taint::or);
    }

    List<Value> top(int slots) {
        return stack.subList(stack.size() - slots, stack.size()).stream()
                .map(this::current)
                .toList();
    }

    List<Value> pop(int slots) {
        var values = top(slots);
        stack.subList(stack.size() - slots, stack.size()).clear();
        return values;
    }

    void push(Value value, int slots) {
        stack.addAll(Collections.nCopies(slots, value));
    }

    /** Pushes the result of an instruction. */
    void produce(Instruction origin, Taint taint, int slots) {
        contents.remove(origin);
        push(new Value(taint, origin, null, List.of()), slots);
    }

    /** Notes that the lost secret in an object has been replaced. */
    void cleanse(Value object) {
        var origin = object.origin();
        if (origin != null) {
            UnaryOperator<Value> clean =
                    value -> origin.equals(value.origin()) ? new Value(Taint.NONE, origin, null, List.of()) : value;
            contents.remove(origin);
            locals.replaceAll((_, value) -> clean.apply(value));
            stack.replaceAll(clean);
        }
    }

    void putInto(Value object, Taint taint) {
        if (object.origin() != null && taint != Taint.NONE) {
            contents.merge(object.origin(), taint, Taint::or);
        }
    }

    /** Executes an instruction that neither calls a method nor names a field. */
    void execute(Instruction instruction) {
        var name = instruction.opcode().name();
        switch (instruction) {
            case LoadInstruction load ->
                push(
                        locals.getOrDefault(load.slot(), Value.of(Taint.NONE)),
                        load.typeKind().slotSize());
            case StoreInstruction store ->
                locals.put(store.slot(), pop(store.typeKind().slotSize()).getFirst());
            case ConstantInstruction constant ->
                compute(constant, 0, constant.typeKind().slotSize());
            case ConvertInstruction convert ->
                compute(convert, convert.fromType().slotSize(), convert.toType().slotSize());
            case OperatorInstruction operator -> operate(operator, name);
            case ArrayLoadInstruction load -> compute(load, 2, load.typeKind().slotSize());
            case ArrayStoreInstruction store -> {
                var operands = pop(2 + store.typeKind().slotSize());
                putInto(operands.getFirst(), taintOf(operands));
            }
            case NewObjectInstruction _ -> compute(instruction, 0, 1);
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ -> compute(instruction, 1, 1);
            case NewMultiArrayInstruction array -> compute(array, array.dimensions(), 1);
            case TypeCheckInstruction check when check.opcode() == Opcode.INSTANCEOF -> measure(check);
            case BranchInstruction _ when name.startsWith("IF") -> decide(name.startsWith("IF_") ? 2 : 1);
            case TableSwitchInstruction _, LookupSwitchInstruction _ -> decide(1);
            case MonitorInstruction _ -> pop(1);
            case StackInstruction _ -> shuffle(name);
            default -> {}
        }
    }

    private void compute(Instruction instruction, int operands, int slots) {
        produce(instruction, taintOf(pop(operands)), slots);
    }

    // The length or class of a holder is true.
    private void measure(Instruction instruction) {
        produce(instruction, taintOf(pop(1)) == Taint.SECRET ? Taint.SECRET : Taint.NONE, 1);
    }

    private void decide(int operands) {
        decided |= taintOf(pop(operands)) == Taint.SECRET;
    }

    private void operate(OperatorInstruction operator, String name) {
        int size = operator.typeKind().slotSize();
        if (operator.opcode() == Opcode.ARRAYLENGTH) {
            measure(operator);
        } else if (name.endsWith("NEG")) {
            compute(operator, size, size);
        } else {
            compute(operator, name.contains("SH") ? size + 1 : 2 * size, name.contains("CMP") ? 1 : size);
        }
    }

    private void shuffle(String name) {
        int size = name.startsWith("2", 3) ? 2 : 1;
        if (name.startsWith("POP")) {
            pop(size);
        } else if (name.equals("SWAP")) {
            stack.addAll(pop(2).reversed());
        } else {
            int below = name.contains("_X") ? name.charAt(name.length() - 1) - '0' : 0;
            stack.addAll(stack.size() - size - below, top(size));
        }
    }
}

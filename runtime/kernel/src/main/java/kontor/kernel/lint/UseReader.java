package kontor.kernel.lint;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the {@link Use}s of one method. */
final class UseReader {
    /** The methods of the JDK that keep a lambda without executing it. */
    private static final Set<String> KEEPING =
            Set.of("<init>", "of", "entry", "asList", "add", "put", "putIfAbsent", "withInitial", "requireNonNull");

    private final Method method;
    private final List<CodeElement> elements;
    private final IntPredicate isBody;
    private final List<Use> uses = new ArrayList<>();
    private int line;
    private int dynamicCalls;
    private String lastCall = "";

    private UseReader(Method method, IntPredicate isBody) {
        this.method = method;
        this.elements = method.model().code().map(CodeModel::elementList).orElse(List.of());
        this.isBody = isBody;
    }

    /** Takes a test that says which of the method's dynamic calls, by their number, make bodies. */
    static List<Use> read(Method method, IntPredicate isBody) {
        var reader = new UseReader(method, isBody);
        for (int i = 0; i < reader.elements.size(); i++) {
            reader.take(i);
        }
        return reader.uses;
    }

    /** Returns the uses in the statements of an initialiser, by the name of the field that each assigns or adds to. */
    static Map<String, List<Use>> byField(Method initialiser) {
        var reader = new UseReader(initialiser, _ -> false);
        var byField = new HashMap<String, List<Use>>();
        for (int i = 0; i < reader.elements.size(); i++) {
            reader.take(i);
            var element = reader.elements.get(i);
            if (element instanceof FieldInstruction field && isAssignment(field)) {
                reader.moveTo(byField, field.name().stringValue());
            } else if (element instanceof InvokeInstruction call && endsStatement(call)) {
                reader.moveTo(byField, reader.firstRead());
            }
        }
        return byField;
    }

    private String firstRead() {
        return uses.stream()
                .flatMap(use ->
                        use instanceof Use.Read read ? Stream.of(read.field().name()) : Stream.empty())
                .findFirst()
                .orElse("");
    }

    private void moveTo(Map<String, List<Use>> byField, String field) {
        byField.computeIfAbsent(field, _ -> new ArrayList<>()).addAll(uses);
        uses.clear();
    }

    private void take(int index) {
        switch (elements.get(index)) {
            case LineNumber number -> line = number.line();
            case InvokeInstruction call -> call(call);
            case InvokeDynamicInstruction dynamic -> lambda(dynamic, dynamicCalls++, index);
            case FieldInstruction field
            when !isAssignment(field) -> uses.add(new Use.Read(field(field), field.opcode() == Opcode.GETSTATIC, line));
            default -> {
                // Leads nowhere.
            }
        }
    }

    private void call(InvokeInstruction call) {
        var target = MethodKey.of(call);
        var opensResource = target.owner().equals("java/net/URL") && lastCall.equals("getResource");
        if (!opensResource) {
            var isVirtual = call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE;
            uses.add(new Use.Call(target, isVirtual, line));
        }
        lastCall = target.name().equals("requireNonNull") ? lastCall : target.name();
    }

    private void lambda(InvokeDynamicInstruction dynamic, int number, int index) {
        if (dynamic.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && dynamic.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc handle) {
            var isVirtual = handle.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
                    || handle.kind() == DirectMethodHandleDesc.Kind.INTERFACE_VIRTUAL;
            uses.add(new Use.Lambda(
                    method,
                    new Use.Call(MethodKey.handles(dynamic).getFirst(), isVirtual, line),
                    Bodies.typeOf(dynamic),
                    dynamic.name().stringValue(),
                    isBody.test(number),
                    isKept(index),
                    method.key().name().startsWith("<") ? holder(index) : null));
        }
    }

    private boolean isKept(int index) {
        for (var element : elements.subList(index, elements.size())) {
            if (element instanceof InvokeInstruction call) {
                var owner = call.owner().asInternalName();
                return !owner.startsWith("java/")
                        || (KEEPING.contains(call.name().stringValue()) && !owner.equals("java/lang/Thread"));
            }
            if (element instanceof ReturnInstruction
                    || (element instanceof FieldInstruction field && isAssignment(field))) {
                break;
            }
        }
        return true;
    }

    private Use.@Nullable Field holder(int index) {
        for (var element : elements.subList(index, elements.size())) {
            if (element instanceof FieldInstruction field && isAssignment(field)) {
                return field(field);
            }
            if (element instanceof InvokeInstruction call && endsStatement(call)) {
                return null;
            }
        }
        return null;
    }

    // As HANDLERS.put("a", lambda) does: the next assignment has nothing to do with the lambda.
    private static boolean endsStatement(InvokeInstruction call) {
        return !call.name().equalsString("<init>")
                && (call.type().stringValue().endsWith(")V")
                        || (call.owner().asInternalName().startsWith("java/util/")
                                && call.name().stringValue().matches("add|put.*")));
    }

    private static boolean isAssignment(FieldInstruction field) {
        return field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
    }

    private static Use.Field field(FieldInstruction field) {
        return new Use.Field(
                field.owner().asInternalName(),
                field.name().stringValue(),
                field.type().stringValue());
    }
}

package kontor.kernel.lint;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks unordered collections through one method, as far as neighbouring instructions show: from their creation,
 * through local variables and static fields, to an iteration.
 */
final class UnorderedScan {
    private static final Set<String> HASHED = Set.of("java/util/HashMap", "java/util/HashSet");
    private static final Set<String> FACTORIES = Set.of("of", "ofEntries", "copyOf");
    private static final Set<String> KOTLIN_FACTORIES = Set.of("hashSetOf", "hashMapOf", "toHashSet");
    private static final Set<String> VIEWS = Set.of("keySet", "values", "entrySet");
    private static final Set<String> ITERATIONS = Set.of("iterator", "forEach", "stream", "toArray", "spliterator");

    private final ReachableCode code;
    private final Set<Integer> locals = new HashSet<>();
    private final Map<String, Set<String>> fields = new HashMap<>();
    private boolean onTop;
    /** Whether an unordered collection is on the stack directly below a lambda that has just been created. */
    private boolean below;

    UnorderedScan(ReachableCode code) {
        this.code = code;
    }

    /** Takes the next element, and returns whether it iterates over an unordered collection. */
    boolean iterates(CodeElement element) {
        if (!(element instanceof Instruction instruction)) {
            return false;
        }
        var before = onTop;
        var iterates = instruction instanceof InvokeInstruction call && isIteration(call, before);
        below = instruction instanceof InvokeDynamicInstruction && before;
        onTop = leavesUnordered(instruction, before);
        return iterates;
    }

    private boolean isIteration(InvokeInstruction call, boolean unordered) {
        var name = call.name().stringValue();
        return ITERATIONS.contains(name)
                && (HASHED.contains(call.owner().asInternalName()) || (name.equals("forEach") ? below : unordered));
    }

    // Whether an unordered collection is on top of the stack after the instruction.
    private boolean leavesUnordered(Instruction instruction, boolean before) {
        return switch (instruction) {
            case InvokeInstruction call -> createsUnordered(call) || views(call, before);
            case LoadInstruction load -> load.opcode().name().startsWith("ALOAD") && locals.contains(load.slot());
            case StoreInstruction store -> {
                if (before) {
                    locals.add(store.slot());
                } else {
                    locals.remove(store.slot());
                }
                yield false;
            }
            case FieldInstruction field -> field.opcode() == Opcode.GETSTATIC && isUnordered(field);
            case TypeCheckInstruction _ -> before;
            default -> false;
        };
    }

    private static boolean createsUnordered(InvokeInstruction call) {
        var owner = call.owner().asInternalName();
        var name = call.name().stringValue();
        return switch (owner) {
            case "java/util/Set", "java/util/Map" -> call.opcode() == Opcode.INVOKESTATIC && FACTORIES.contains(name);
            case "java/util/HashMap", "java/util/HashSet" -> name.equals("<init>") || VIEWS.contains(name);
            case "kotlin/collections/SetsKt", "kotlin/collections/MapsKt", "kotlin/collections/CollectionsKt" ->
                KOTLIN_FACTORIES.contains(name);
            default -> false;
        };
    }

    private static boolean views(InvokeInstruction call, boolean before) {
        return before && VIEWS.contains(call.name().stringValue());
    }

    private boolean isUnordered(FieldInstruction field) {
        return fields.computeIfAbsent(field.owner().asInternalName(), this::unorderedFields)
                .contains(field.name().stringValue());
    }

    // The static fields that the class initializer assigns an unordered collection.
    private Set<String> unorderedFields(String owner) {
        var found = new HashSet<String>();
        var type = code.own(owner);
        if (type == null) {
            return found;
        }
        for (var method : type.methods()) {
            if (method.methodName().equalsString("<clinit>")) {
                method.code().ifPresent(body -> {
                    boolean made = false;
                    for (var element : body.elementList()) {
                        if (element instanceof FieldInstruction field && field.opcode() == Opcode.PUTSTATIC && made) {
                            found.add(field.name().stringValue());
                        }
                        if (element instanceof Instruction) {
                            made = element instanceof InvokeInstruction call && createsUnordered(call);
                        }
                    }
                });
            }
        }
        return found;
    }
}

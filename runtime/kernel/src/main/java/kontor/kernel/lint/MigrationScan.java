package kontor.kernel.lint;

import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kontor.sdk.Migration;
import org.jspecify.annotations.Nullable;

/** Finds the components that a migration reads, by following its record through the methods that take it. */
final class MigrationScan {
    private final ClassFiles files;
    private final String record;
    private final Set<MethodKey> visited = new HashSet<>();
    private final Set<String> reads = new TreeSet<>();
    private boolean escapes;

    private MigrationScan(ClassFiles files, Class<?> record) {
        this.files = files;
        this.record = record.getName().replace('.', '/');
    }

    /** Returns null if the record reaches code that cannot be followed. */
    static @Nullable Set<String> reads(Migration migration, ClassFiles files) {
        var body = RuleCode.body(migration.function());
        var scan = new MigrationScan(files, migration.field().noun().type());
        if (body == null || !scan.takesRecord(body)) {
            return null;
        }
        scan.follow(body);
        return scan.escapes ? null : scan.reads;
    }

    private boolean takesRecord(MethodKey method) {
        return method.owner().equals(record) || method.descriptor().contains("L" + record + ";");
    }

    private void follow(MethodKey key) {
        if (!takesRecord(key) || !visited.add(key)) {
            return;
        }
        Stream.ofNullable(files.readableType(key.owner()))
                .flatMap(type -> type.methods().stream())
                .filter(method -> method.methodName().equalsString(key.name())
                        && method.methodType().equalsString(key.descriptor()))
                .findFirst()
                .flatMap(MethodModel::code)
                .ifPresentOrElse(code -> code.forEach(this::read), () -> escapes = true);
    }

    private void read(CodeElement element) {
        switch (element) {
            case FieldInstruction field
            when field.opcode() == Opcode.GETFIELD
                    && field.owner().asInternalName().equals(record) ->
                reads.add(field.name().stringValue());
            case InvokeInstruction call -> {
                var key = new MethodKey(
                        call.owner().asInternalName(),
                        call.name().stringValue(),
                        call.type().stringValue());
                // A function object, or a generic method of the business, may get the record under another type.
                escapes |= key.owner().startsWith("java/util/function/")
                        || (!key.owner().startsWith("java/") && key.descriptor().contains("Ljava/lang/Object;"));
                follow(key);
            }
            case InvokeDynamicInstruction dynamic -> {
                escapes |= dynamic.bootstrapMethod().owner().displayName().equals("ObjectMethods");
                MethodKey.handles(dynamic).forEach(this::follow);
            }
            default -> {
                // Reads no component.
            }
        }
    }
}

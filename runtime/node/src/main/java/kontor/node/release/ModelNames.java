package kontor.node.release;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kontor.connectors.ai.AiConnector;
import kontor.connectors.ai.AiSettings;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.lint.ClassFiles;
import kontor.node.Businesses;
import org.jetbrains.annotations.ApiStatus;

/**
 * Compares the constants that a release passes to {@code ai.model} with the configuration. It reads the businesses and the
 * classes of their packages that they use. Any other name is reported at its first call.
 */
@ApiStatus.Internal
public final class ModelNames {
    private final ClassFiles files;
    private final Set<String> visited = new HashSet<>();
    private final Map<String, String> classByModel = new TreeMap<>();

    private ModelNames(Businesses businesses) {
        files = new ClassFiles(businesses::classFile);
    }

    /** Returns a line for each name that another model, or none, would answer to. */
    public static List<String> warnings(Businesses businesses, AiSettings settings) {
        // Without a provider, answers are simulated or refused whatever the name.
        if (settings.reachable().isEmpty()) {
            return List.of();
        }
        var names = new ModelNames(businesses);
        businesses.classes().stream()
                .filter(type -> type != BuiltIn.class)
                .forEach(type -> names.visit(type.getName().replace('.', '/')));
        return names.classByModel.entrySet().stream()
                .flatMap(one -> AiConnector.doubtsAbout(one.getKey(), settings).stream()
                        .map(doubt -> doubt.code() + " " + one.getValue() + ": " + doubt.getMessage()))
                .toList();
    }

    private void visit(String name) {
        if (visited.add(name) && files.readableType(name) instanceof ClassModel type) {
            type.methods().forEach(method -> method.code().ifPresent(code -> read(name, code)));
            for (var entry : type.constantPool()) {
                if (entry instanceof ClassEntry used
                        && packageOf(used.asInternalName()).equals(packageOf(name))) {
                    visit(used.asInternalName());
                }
            }
        }
    }

    private void read(String type, CodeModel code) {
        Instruction previous = null;
        for (var element : code) {
            if (element instanceof InvokeInstruction call
                    && call.owner().name().equalsString("kontor/sdk/Ai")
                    && call.name().equalsString("model")
                    && previous instanceof ConstantInstruction load
                    && load.constantValue() instanceof String model) {
                classByModel.putIfAbsent(model, type.replace('/', '.'));
            }
            previous = element instanceof Instruction instruction ? instruction : previous;
        }
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }
}

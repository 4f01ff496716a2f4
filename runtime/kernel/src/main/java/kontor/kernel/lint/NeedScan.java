package kontor.kernel.lint;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import kontor.kernel.provision.Configured;
import kontor.kernel.provision.Need;
import org.jspecify.annotations.Nullable;

/** Finds the settings, secrets and data sources that code names by a constant. */
final class NeedScan implements Operands.Interpreter {
    private static final Map<String, Configured> WORDS = Map.of(
            "kontor/sdk/Do.setting", Configured.SETTING,
            "kontor/sdk/Do.secret", Configured.SECRET,
            "kontor/sdk/Api.sql", Configured.DATA_SOURCE);

    private final List<Need> needs;
    private final String file;
    private final @Nullable ClassLoader loader;

    private NeedScan(List<Need> needs, ClassModel type, @Nullable ClassLoader loader) {
        this.needs = needs;
        this.loader = loader;
        this.file = type.findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse(type.thisClass().asInternalName());
    }

    /** Reads classes; the loader has the types of their settings. */
    static List<Need> of(Collection<ClassModel> classes, @Nullable ClassLoader loader) {
        var needs = new ArrayList<Need>();
        for (var type : classes) {
            if (usesWords(type)) {
                var scan = new NeedScan(needs, type, loader);
                type.methods().forEach(method -> method.code().ifPresent(code -> Operands.follow(code, scan)));
            }
        }
        return List.copyOf(needs);
    }

    private static boolean usesWords(ClassModel type) {
        for (var entry : type.constantPool()) {
            if (entry instanceof MemberRefEntry member && kind(member) != null) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable Configured kind(MemberRefEntry member) {
        return WORDS.get(member.owner().asInternalName() + "." + member.name().stringValue());
    }

    @Override
    public Object constant(ConstantInstruction load) {
        return load.constantValue() instanceof String || load.constantValue() instanceof ClassDesc
                ? load.constantValue()
                : Operands.UNKNOWN;
    }

    // int.class is compiled to Integer.TYPE.
    @Override
    public Object field(FieldInstruction load) {
        return load.name().equalsString("TYPE") && load.owner().asInternalName().startsWith("java/lang/")
                ? load.owner().asSymbol()
                : Operands.UNKNOWN;
    }

    @Override
    public Object call(InvokeInstruction call, List<Object> arguments, int line) {
        var kind = kind(call.method());
        // The receiver of api.sql comes first.
        if (kind != null && arguments.get(kind == Configured.DATA_SOURCE ? 1 : 0) instanceof String name) {
            var type = kind == Configured.SETTING ? type(arguments.getLast()) : null;
            needs.add(new Need(kind, name, type, file + ":" + line));
        }
        return Operands.UNKNOWN;
    }

    private @Nullable Class<?> type(Object last) {
        try {
            return switch (last) {
                case String _ -> String.class;
                case ClassDesc type ->
                    MethodType.fromMethodDescriptorString("()" + type.descriptorString(), loader)
                            .returnType();
                default -> null;
            };
        } catch (TypeNotPresentException | LinkageError missing) {
            // Missing classes have a check of their own.
            return null;
        }
    }
}

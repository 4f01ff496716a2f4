package kontor.node;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import kontor.kernel.model.UnreadableRows;
import org.jspecify.annotations.Nullable;

/** Adds a private constructor that only sets the components to a record whose own may throw: see {@link UnreadableRows}. */
final class UncheckedConstructor {
    private static final ClassDesc RECORD = ClassDesc.of(Record.class.getName());
    private static final ClassDesc MARKER = ClassDesc.of(UnreadableRows.Unchecked.class.getName());

    /** A method has at most 255 slots, with {@code this} and the marker. */
    private static final int MAX_SLOTS = 253;

    private UncheckedConstructor() {}

    /** Returns the class with that constructor; null if it needs none, or cannot take one. */
    static byte @Nullable [] added(byte[] bytes) {
        try {
            var model = ClassFile.of().parse(bytes);
            if (model.majorVersion() < ClassFile.JAVA_16_VERSION) {
                return null;
            }
            var components = model.findAttribute(Attributes.record())
                    .map(RecordAttribute::components)
                    .orElse(List.of());
            var types = components.stream()
                    .map(RecordComponentInfo::descriptorSymbol)
                    .toList();
            var canonical = MethodTypeDesc.of(ConstantDescs.CD_void, types);
            var fits = types.stream()
                            .mapToInt(type -> TypeKind.from(type).slotSize())
                            .sum()
                    <= MAX_SLOTS;
            return !types.isEmpty() && fits && model.methods().stream().anyMatch(method -> mayRefuse(method, canonical))
                    ? with(model, components, canonical.insertParameterTypes(types.size(), MARKER))
                    : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static boolean mayRefuse(MethodModel method, MethodTypeDesc canonical) {
        // The constructor that the compiler writes loads and stores each component, and nothing else.
        long plain = 3 + 3L * canonical.parameterCount();
        return method.methodName().equalsString(ConstantDescs.INIT_NAME)
                && method.methodTypeSymbol().equals(canonical)
                && method.code()
                                .orElseThrow()
                                .elementStream()
                                .filter(Instruction.class::isInstance)
                                .count()
                        != plain;
    }

    private static byte[] with(ClassModel model, List<RecordComponentInfo> components, MethodTypeDesc type) {
        return ClassFile.of()
                .transformClass(
                        model,
                        ClassTransform.endHandler(builder -> builder.withMethodBody(
                                ConstantDescs.INIT_NAME,
                                type,
                                ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC,
                                code -> setAll(code, model.thisClass().asSymbol(), components))));
    }

    private static void setAll(CodeBuilder code, ClassDesc record, List<RecordComponentInfo> components) {
        code.aload(0).invokespecial(RECORD, ConstantDescs.INIT_NAME, ConstantDescs.MTD_void);
        for (int i = 0; i < components.size(); i++) {
            var type = components.get(i).descriptorSymbol();
            code.aload(0)
                    .loadLocal(TypeKind.from(type), code.parameterSlot(i))
                    .putfield(record, components.get(i).name().stringValue(), type);
        }
        code.return_();
    }
}

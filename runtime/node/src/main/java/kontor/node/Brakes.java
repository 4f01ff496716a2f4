package kontor.node;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.LambdaMetafactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import kontor.kernel.guard.Brake;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@link Brake} to a class of a business: before each jump back, before each call of a method by itself, and
 * at the start of each lambda, which an endless stream calls. Calls that would end the process throw instead. Calls
 * with an effect outside get their {@link Fences}. Lambdas become serializable, because only their serial form says which code a
 * step was given.
 */
final class Brakes implements CodeTransform {
    private static final ClassDesc BRAKE = ClassDesc.of(Brake.class.getName());
    private static final ClassDesc RUNTIME = ClassDesc.of(Runtime.class.getName());

    // The calls leave stack and locals as they are, so the class's own frames stay right. Computing new ones would
    // need classes that a library can do without. A jump that no longer reaches its target would need a new frame.
    private static final ClassFile FILES =
            ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS, ClassFile.ShortJumpsOption.FAIL_ON_SHORT_JUMPS);

    private final MethodModel method;
    private final CodeModel code;
    private final boolean loops;
    private final Set<Label> behind = new HashSet<>();

    private Brakes(MethodModel method, CodeModel code, boolean loops) {
        this.loops = loops;
        this.method = method;
        this.code = code;
    }

    /** Returns the class with brakes; null if it needs none, or cannot take them, as when a method would be too long. */
    static byte @Nullable [] added(byte[] bytes) {
        return added(bytes, true);
    }

    /** Like {@link #added}, but leaves the loops as they are. */
    static byte @Nullable [] addedWithoutLoops(byte[] bytes) {
        return added(bytes, false);
    }

    private static byte @Nullable [] added(byte[] bytes, boolean loops) {
        try {
            var model = FILES.parse(bytes);
            if (!(loops || namesGuardedCall(model))
                    || model.methods().stream().noneMatch(one -> needsBrake(one, loops))) {
                return null;
            }
            return FILES.transformClass(model, (builder, element) -> {
                if (element instanceof MethodModel method && needsBrake(method, loops)) {
                    var brakes = new Brakes(method, method.code().orElseThrow(), loops);
                    builder.transformMethod(method, MethodTransform.transformingCode(brakes));
                } else {
                    builder.with(element);
                }
            });
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    // Almost no class of a library has one, and this is much quicker than reading its instructions.
    private static boolean namesGuardedCall(ClassModel model) {
        for (var entry : model.constantPool()) {
            if (entry instanceof MemberRefEntry member && (exits(member) || Fences.concern(member))) {
                return true;
            }
        }
        return false;
    }

    private static boolean needsBrake(MethodModel method, boolean loops) {
        var code = method.code().orElse(null);
        if (code == null) {
            return false;
        }
        var brakes = new Brakes(method, code, loops);
        return brakes.isLambda()
                || code.elementStream()
                        .anyMatch(element -> brakes.repeats(element)
                                || brakes.makesPlainLambda(element)
                                || exits(element)
                                || Fences.before(element) != null);
    }

    private boolean isLambda() {
        return loops && method.methodName().stringValue().startsWith("lambda$");
    }

    /** Must see every element, in order. */
    private boolean repeats(CodeElement element) {
        if (!loops) {
            return false;
        }
        if (element instanceof LabelTarget target) {
            behind.add(target.label());
        }
        return (element instanceof BranchInstruction branch && behind.contains(branch.target()))
                || (element instanceof InvokeInstruction call
                        && call.name().equals(method.methodName())
                        && call.type().equals(method.methodType()));
    }

    private boolean makesPlainLambda(CodeElement element) {
        return loops
                && element instanceof InvokeDynamicInstruction dynamic
                && dynamic.bootstrapMethod().methodName().equals("metafactory");
    }

    private static DynamicCallSiteDesc serializable(InvokeDynamicInstruction lambda) {
        var arguments = new ArrayList<>(lambda.bootstrapArgs());
        arguments.add(LambdaMetafactory.FLAG_SERIALIZABLE);
        var factory = ConstantDescs.ofCallsiteBootstrap(
                lambda.bootstrapMethod().owner(),
                "altMetafactory",
                ConstantDescs.CD_CallSite,
                ConstantDescs.CD_Object.arrayType());
        return DynamicCallSiteDesc.of(
                factory, lambda.name().stringValue(), lambda.typeSymbol(), arguments.toArray(ConstantDesc[]::new));
    }

    private static boolean exits(CodeElement element) {
        return element instanceof InvokeInstruction call && exits(call.method());
    }

    private static boolean exits(MemberRefEntry method) {
        return (method.name().equalsString("exit") || method.name().equalsString("halt"))
                && Set.of("java/lang/System", "java/lang/Runtime")
                        .contains(method.owner().asInternalName());
    }

    @Override
    public void atStart(CodeBuilder builder) {
        if (isLambda()) {
            check(builder);
        }
    }

    @Override
    public void accept(CodeBuilder builder, CodeElement element) {
        if (repeats(element)) {
            check(builder);
        }
        var fence = Fences.before(element);
        if (fence != null) {
            fence.accept(builder);
        }
        if (element instanceof InvokeInstruction call && exits(call)) {
            var type = call.typeSymbol();
            var onRuntime = call.owner().asSymbol().equals(RUNTIME);
            builder.invokestatic(BRAKE, "exit", onRuntime ? type.insertParameterTypes(0, RUNTIME) : type);
        } else if (makesPlainLambda(element)) {
            builder.invokedynamic(serializable((InvokeDynamicInstruction) element));
        } else {
            builder.with(element);
        }
    }

    @Override
    public void atEnd(CodeBuilder builder) {
        code.findAttribute(Attributes.stackMapTable()).ifPresent(builder::with);
    }

    private static void check(CodeBuilder builder) {
        builder.invokestatic(BRAKE, "check", MethodTypeDesc.of(ConstantDescs.CD_void));
    }
}

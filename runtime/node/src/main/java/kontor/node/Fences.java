package kontor.node;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Executable;
import java.util.function.Consumer;
import kontor.kernel.guard.Fence;
import kontor.kernel.guard.Reach;
import org.jspecify.annotations.Nullable;

/** The instructions by which {@link Brakes} asks the {@link Fence} before a call. They leave the stack as it was. */
final class Fences {
    private static final ClassDesc FENCE = ClassDesc.of(Fence.class.getName());
    private static final ClassDesc EXECUTABLE = ClassDesc.of(Executable.class.getName());

    private Fences() {}

    /** Returns the instructions that belong before an element; null if it has no effect outside. */
    static @Nullable Consumer<CodeBuilder> before(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call -> beforeCall(call);
            case InvokeDynamicInstruction dynamic -> beforeReference(dynamic);
            default -> null;
        };
    }

    /** Returns whether a class that names this member may need a fence. */
    static boolean concern(MemberRefEntry member) {
        var owner = member.owner().asInternalName();
        return !(member instanceof FieldRefEntry)
                && (owner.startsWith("java/lang/reflect/")
                        || check(
                                        owner,
                                        member.name().stringValue(),
                                        member.type().stringValue())
                                != null);
    }

    private static @Nullable Consumer<CodeBuilder> beforeCall(InvokeInstruction call) {
        var owner = call.owner().asInternalName();
        var name = call.name().stringValue();
        // The receiver is copied to the top of the stack from below its arguments.
        if (owner.equals("java/lang/reflect/Method") && name.equals("invoke")) {
            return code -> checkReflected(code.dup2_x1().pop2().dup_x2());
        }
        if (owner.equals("java/lang/reflect/Constructor") && name.equals("newInstance")) {
            return code -> checkReflected(code.swap().dup_x1());
        }
        var check = check(owner, name, call.type().stringValue());
        if (check != null && owner.equals("java/net/URL") && call.typeSymbol().parameterCount() == 0) {
            return code -> code.dup()
                    .ldc(Reach.written(owner, name))
                    .invokestatic(FENCE, "checkUrl", MethodTypeDesc.of(CD_void, CD_Object, CD_String));
        }
        return check;
    }

    private static void checkReflected(CodeBuilder code) {
        code.invokestatic(FENCE, "checkReflected", MethodTypeDesc.of(CD_void, EXECUTABLE));
    }

    // The JDK's generated class would make the call, so the reference itself is stopped; not if it is a step's body.
    private static @Nullable Consumer<CodeBuilder> beforeReference(InvokeDynamicInstruction dynamic) {
        if (dynamic.invokedynamic()
                        .bootstrap()
                        .bootstrapMethod()
                        .reference()
                        .owner()
                        .name()
                        .equalsString("java/lang/invoke/LambdaMetafactory")
                && !dynamic.type().stringValue().contains(")Lkontor/sdk/Lambdas$")
                && dynamic.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target) {
            var owner = target.owner().descriptorString();
            return check(owner.substring(1, owner.length() - 1), target.methodName(), target.lookupDescriptor());
        }
        return null;
    }

    private static @Nullable Consumer<CodeBuilder> check(String owner, String name, String descriptor) {
        var reach = Reach.of(owner, name, descriptor);
        return reach == null || !reach.hasEffect()
                ? null
                : code -> code.ldc(Reach.written(owner, name))
                        .invokestatic(FENCE, "check", MethodTypeDesc.of(CD_void, CD_String));
    }
}

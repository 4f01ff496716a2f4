package kontor.kernel.lint;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;

/**
 * Detects whether a rule begins with {@code user.authenticate(call)}. Such a rule answers 401 to every call without an
 * account, so those calls need not be stored.
 */
final class AuthenticationCheck {
    private static final String USERS = "kontor/sdk/Users";

    private AuthenticationCheck() {}

    static boolean isFirstCall(Method body) {
        var code = body.model().code().orElse(null);
        // A handler could catch the early answer and return another one.
        if (code == null || !code.exceptionHandlers().isEmpty()) {
            return false;
        }
        for (var element : code.elementList()) {
            if (element instanceof InvokeInstruction call) {
                return call.owner().asInternalName().equals(USERS)
                        && call.name().equalsString("authenticate");
            }
            if (element instanceof Instruction instruction && !onlyLoads(instruction)) {
                return false;
            }
        }
        return false;
    }

    private static boolean onlyLoads(Instruction instruction) {
        return switch (instruction) {
            case LoadInstruction _,
                    StoreInstruction _,
                    StackInstruction _,
                    TypeCheckInstruction _,
                    ConvertInstruction _ -> true;
            case FieldInstruction field -> field.opcode() == Opcode.GETSTATIC;
            default -> false;
        };
    }
}

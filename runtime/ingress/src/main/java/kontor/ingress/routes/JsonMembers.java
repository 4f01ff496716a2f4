package kontor.ingress.routes;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.message.Refusal;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads the text members of a request body. A refusal (KON-1422) has a pointer that begins with {@code at}. */
public final class JsonMembers {
    private JsonMembers() {}

    public static @Nullable String text(ObjectNode object, String name, String at) {
        var value = object.get(name);
        if (value == null || value instanceof NullNode) {
            return null;
        }
        if (!value.isTextual() || value.textValue().isEmpty()) {
            throw Refusal.at(Code.BODY_MISFIT, at + "/" + name, "expected text that is not empty");
        }
        return value.textValue();
    }

    public static String required(ObjectNode object, String name, String at) {
        var value = text(object, name, at);
        if (value == null) {
            throw missing(at + "/" + name);
        }
        return value;
    }

    public static Refusal missing(String pointer) {
        return Refusal.at(Code.BODY_MISFIT, pointer, "missing; expected text");
    }
}

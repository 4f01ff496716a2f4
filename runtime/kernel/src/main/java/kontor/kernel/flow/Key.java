package kontor.kernel.flow;

import java.util.function.Function;
import kontor.kernel.message.Message;
import kontor.kernel.model.FirstNames;
import kontor.kernel.model.Model;
import org.jspecify.annotations.Nullable;

/** An author's function for a key of flow control. */
record Key(Function<Message, @Nullable Object> value) implements Function<Message, String> {
    @Override
    public String apply(Message message) {
        return GateId.text(value.apply(message));
    }

    /** Returns a key in the names that its constants and components had first, so that a rename opens no second gate. */
    static String of(Model model, Function<Message, String> function, Message message) {
        return function instanceof Key key
                ? GateId.text(FirstNames.key(model, message.type(), key.value.apply(message)))
                : function.apply(message);
    }
}

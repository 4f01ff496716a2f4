package kontor.kernel.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Erased;
import kontor.kernel.model.Model;

/**
 * Compares the content of two messages. Programs write one value in several ways: 29.90 and 29.9, or the members of an
 * object in any order. A retry from such a program is still the same message.
 */
public final class SameContent {
    private SameContent() {}

    /**
     * Returns whether the messages have the same type, subject and data. Their hashes are equal only if they are also
     * written identically.
     */
    public static boolean test(Message a, Message b) {
        // A retry of a message whose person is forgotten cannot be compared, and must not bring the person back.
        return a.hash().equals(b.hash())
                || a.type().equals(b.type())
                        && a.subject().equals(b.subject())
                        && (b.hash().equals(Erased.HASH) || Equivalence.test(comparableData(a), comparableData(b)));
    }

    /** Returns whether a message repeats a stored one, which may have the names of another release. */
    public static boolean repeats(Message given, Message stored, Model model) {
        return test(
                given,
                HttpWrite.TYPE.equals(stored.type()) ? HttpWrite.translate(stored, model) : model.translate(stored));
    }

    // The exact bytes of a call differ whenever the same body is written another way.
    private static JsonNode comparableData(Message message) {
        return message.type().equals("API.called")
                        && message.data() instanceof ObjectNode data
                        && data.hasNonNull("body")
                ? data.deepCopy().without("raw")
                : message.data();
    }
}

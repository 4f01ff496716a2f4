package kontor.node.text;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Reads the small text files that users write for a node or a command: configuration, keys, secrets, templates, JSON.
 * They may be UTF-8, or UTF-16 as PowerShell's {@code >} writes it, with or without a byte-order mark. Any other
 * encoding is refused (KON-1230), never guessed: a wrong letter in a path or a password would go unnoticed.
 */
public final class SavedText {
    private SavedText() {}

    /** Returns the text of a file. */
    public static String of(Path file) throws IOException {
        return of(Files.readAllBytes(file), file.toString());
    }

    /** Decodes these bytes; {@code name} identifies them in a refusal. */
    public static String of(byte[] bytes, String name) throws IOException {
        TextInput text;
        try {
            text = TextInput.of(bytes, name, null);
        } catch (KontorException e) {
            throw refused(name, "is not UTF-8", e);
        }
        var encoding = text.encoding();
        if (encoding.assumed()) {
            throw refused(name, "is not UTF-8 but probably " + encoding.name(), null);
        }
        try {
            // Some programs write a second mark before a text that has one.
            return text.read().replaceFirst("^\uFEFF+", "");
        } catch (KontorException | MalformedInputException e) {
            throw refused(name, "begins as " + encoding.name() + " but continues in another encoding", e);
        }
    }

    private static KontorException refused(String name, String what, @Nullable Exception cause) {
        return new KontorException(Code.FILE_NOT_UNICODE, name + " " + what + "; save it as UTF-8", cause);
    }
}

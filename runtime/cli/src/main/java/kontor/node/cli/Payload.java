package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.kernel.model.Json;
import kontor.node.text.SavedText;
import kontor.sdk.KontorException;

/** A JSON argument: a literal, {@code @file}, or {@code -} for stdin. */
final class Payload {
    private Payload() {}

    /**
     * Reads the JSON that the argument denotes.
     *
     * @throws IllegalArgumentException if it cannot be read or parsed; the message says why
     */
    static JsonNode read(String argument, InputStream in) {
        try {
            if (argument.equals("-")) {
                return parsed("stdin", in.readAllBytes());
            }
            if (argument.startsWith("@")) {
                var file = argument.substring(1);
                return parsed("the file " + file, Files.readAllBytes(Path.of(file)));
            }
            return Json.parseWhole(argument);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + argument + ": " + e, e);
        } catch (KontorException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + "; expected JSON such as '{\"id\":\"c-1\"}', @file, or - for stdin", e);
        }
    }

    private static JsonNode parsed(String where, byte[] bytes) throws IOException {
        try {
            var text = SavedText.of(bytes, where);
            if (text.isBlank()) {
                throw new IllegalArgumentException(where + " is empty; expected JSON");
            }
            return Json.parseWhole(text);
        } catch (KontorException e) {
            throw new IllegalArgumentException(where + ": " + e.getMessage(), e);
        }
    }
}

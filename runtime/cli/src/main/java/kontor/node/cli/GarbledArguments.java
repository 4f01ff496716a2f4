package kontor.node.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.node.cli.terminal.Text;
import org.jspecify.annotations.Nullable;

/**
 * Detects arguments that Java could not decode. It replaces such bytes silently, so that Müller and Möller would be one
 * name. The launcher prevents this where there is no locale; {@code java -jar} does not.
 */
public final class GarbledArguments {
    private static final char REPLACEMENT = '\ufffd';

    private GarbledArguments() {}

    /** Prints the cause and exits if an argument is not what was typed. */
    public static void exitIfAny(String[] arguments) {
        var refusal = refusal(arguments, System.getProperty("sun.jnu.encoding", "UTF-8"));
        if (refusal != null) {
            System.err.println(Text.plain(refusal));
            System.exit(ExitCode.USAGE);
        }
    }

    // The argument is not shown: it may be a key.
    private static @Nullable String refusal(String[] arguments, String encoding) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].indexOf(REPLACEMENT) >= 0 && !(encoding.equals("UTF-8") && isTypedInUtf8())) {
                return "kontor: argument " + (i + 1) + " has bytes that are no text in " + encoding
                        + ", the encoding of the locale; write it in UTF-8, and set LC_ALL=C.UTF-8";
            }
        }
        return null;
    }

    // An id that was garbled elsewhere contains the replacement itself. Only Linux shows the bytes.
    private static boolean isTypedInUtf8() {
        try {
            var typed = Files.readAllBytes(Path.of("/proc/self/cmdline"));
            var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(typed));
            return true;
        } catch (IOException e) {
            return !(e instanceof CharacterCodingException);
        }
    }
}

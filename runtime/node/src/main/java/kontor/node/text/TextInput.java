package kontor.node.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Decodes text in the encoding that it was saved in: the given one, else that of its byte-order mark, else UTF-8 if all
 * of it is valid, else Windows-1252 if that yields plausible words. Anything else is refused (KON-1902), never decoded
 * with replacement characters.
 *
 * <pre>{@code
 * var text = TextInput.of(file, null);
 * try (var reader = text.open()) { ... }   // text.encoding().name() says which it is
 * }</pre>
 */
public final class TextInput {
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private final Bytes bytes;
    private final String name;
    private final Encoding encoding;

    private TextInput(Bytes bytes, String name, @Nullable Charset given) throws IOException {
        this.bytes = bytes;
        this.name = name;
        this.encoding = encoding(given);
    }

    /** Bytes that can be read from the beginning more than once. */
    @FunctionalInterface
    public interface Bytes {
        /** Opens a stream, which the caller must close. */
        InputStream open() throws IOException;
    }

    /**
     * The encoding of a text.
     *
     * @param charset the character set
     * @param mark the length of the byte-order mark, or 0 if there is none
     * @param assumed whether it is a guess: neither the caller nor the text specified it, and others are possible
     */
    public record Encoding(Charset charset, int mark, boolean assumed) {
        /** Returns the common name, such as {@code Windows-1252}. */
        public String name() {
            var plain =
                    charset.name().startsWith("windows") ? "W" + charset.name().substring(1) : charset.name();
            return mark > 0 ? plain + " with byte-order mark" : plain;
        }
    }

    /** Returns the text of a file, which is read on demand. */
    public static TextInput of(Path file, @Nullable Charset given) throws IOException {
        return new TextInput(() -> Files.newInputStream(file), file.toString(), given);
    }

    /** Returns the text in these bytes; {@code name} identifies it in errors. */
    public static TextInput of(byte[] bytes, String name, @Nullable Charset given) throws IOException {
        return new TextInput(() -> new ByteArrayInputStream(bytes), name, given);
    }

    /** Returns the given or detected encoding. */
    public Encoding encoding() {
        return encoding;
    }

    /**
     * Opens a reader, which the caller must close, at the start of the text and after any byte-order mark. Reading
     * fails (KON-1902) at bytes that are invalid in the encoding.
     */
    public Reader open() throws IOException {
        var in = bytes.open();
        in.skipNBytes(encoding.mark);
        return new StrictReader(reader(in, encoding.charset));
    }

    /** Reads the whole text. */
    public String read() throws IOException {
        var text = new StringWriter();
        try (var reader = open()) {
            reader.transferTo(text);
        }
        return text.toString();
    }

    // --- detecting the encoding

    private Encoding encoding(@Nullable Charset given) throws IOException {
        var start = start();
        var marked = ByteOrderMark.of(start);
        if (marked != null && (given == null || marked.isFor(given))) {
            return new Encoding(marked.charset(), marked.length(), false);
        }
        if (given != null) {
            return new Encoding(given, 0, false);
        }
        var wide = ByteOrderMark.unmarked(start);
        if (wide != null) {
            return new Encoding(wide, 0, false);
        }
        if (isAll(StandardCharsets.UTF_8, _ -> true)) {
            return new Encoding(StandardCharsets.UTF_8, 0, false);
        }
        var detector = new MojibakeDetector();
        if (isAll(WINDOWS, detector::accept)) {
            return new Encoding(WINDOWS, 0, true);
        }
        throw refused("the encoding cannot be detected: it is not UTF-8, and in Windows-1252 " + detector.problem());
    }

    private byte[] start() throws IOException {
        try (var in = bytes.open()) {
            return in.readNBytes(4096);
        }
    }

    /** Tests decoded characters; false stops the scan. */
    @FunctionalInterface
    private interface CharPredicate {
        boolean test(char character);
    }

    private boolean isAll(Charset charset, CharPredicate predicate) throws IOException {
        var buffer = new char[16 * 1024];
        try (var reader = reader(bytes.open(), charset)) {
            for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    if (!predicate.test(buffer[i])) {
                        return false;
                    }
                }
            }
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    private static Reader reader(InputStream in, Charset charset) {
        return new InputStreamReader(
                in,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .onUnmappableCharacter(CodingErrorAction.REPORT));
    }

    private KontorException refused(String why) {
        return new KontorException(
                Code.UNKNOWN_ENCODING,
                name + ": " + why + "; say which encoding it has, such as IBM850 or windows-1250");
    }

    /** Reports the line of any bytes that are invalid in the encoding. */
    private final class StrictReader extends Reader {
        private final Reader in;
        private long line = 1;

        StrictReader(Reader in) {
            this.in = in;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            try {
                int count = in.read(buffer, offset, length);
                for (int i = 0; i < count; i++) {
                    line += buffer[offset + i] == '\n' ? 1 : 0;
                }
                return count;
            } catch (CharacterCodingException e) {
                throw refused("after line " + line + " there are bytes that are not valid in " + encoding.name());
            }
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}

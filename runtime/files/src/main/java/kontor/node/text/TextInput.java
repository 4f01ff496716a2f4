package kontor.node.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Decodes text in the encoding that it was saved in: the given one, else that of its byte-order mark, else UTF-8 if all
 * of it is valid, else the one that its words clearly point to. Anything else is asked for or refused (KON-1902), never
 * decoded with replacement characters.
 *
 * <pre>{@code
 * var text = TextInput.of(file, null);
 * try (var reader = text.open()) { ... }   // text.encoding().name() says which it is
 * }</pre>
 */
public final class TextInput {
    private static final String SEVEN_BIT = "ISO-2022-JP";
    private static final int SHOWN = 40;

    private final Bytes bytes;
    private final String name;
    private final @Nullable Chooser chooser;
    private final Encoding encoding;
    private String example = "";

    private TextInput(Bytes bytes, String name, @Nullable Charset given, @Nullable Chooser chooser) throws IOException {
        this.bytes = bytes;
        this.name = name;
        this.chooser = chooser;
        this.encoding = encoding(given);
    }

    /** Bytes that can be read from the beginning more than once. */
    @FunctionalInterface
    public interface Bytes {
        /** Opens a stream, which the caller must close. */
        InputStream open() throws IOException;
    }

    /** Lets a person choose among encodings. */
    @FunctionalInterface
    public interface Chooser {
        /** Returns the index of the chosen answer; {@code likely} is the encoding of the first. */
        int choose(String question, List<String> answers, Charset likely);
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
        return new TextInput(() -> Files.newInputStream(file), file.toString(), given, null);
    }

    /** Like {@link #of(Path, Charset)}, but asks where the encoding is uncertain. */
    public static TextInput of(Path file, @Nullable Charset given, Chooser chooser) throws IOException {
        return new TextInput(() -> Files.newInputStream(file), file.toString(), given, chooser);
    }

    /** Returns the text in these bytes; {@code name} identifies it in errors. */
    public static TextInput of(byte[] bytes, String name, @Nullable Charset given) throws IOException {
        return new TextInput(() -> new ByteArrayInputStream(bytes), name, given, null);
    }

    /** Returns the given or detected encoding. */
    public Encoding encoding() {
        return encoding;
    }

    /** Shows a word by which an assumed encoding can be checked, as in {@code line 2 reads 'Müller'}; else empty. */
    public String example() {
        return example;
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
            if (marked != null) {
                throw refused("it begins with the byte-order mark of " + marked.charset() + ", so it is not " + given);
            }
            return new Encoding(given, 0, false);
        }
        var wide = ByteOrderMark.unmarked(start);
        if (wide != null && !areZerosBits(start)) {
            return new Encoding(wide, 0, false);
        }
        refuseBinary(start);
        if (new String(start, StandardCharsets.ISO_8859_1).contains("\u001b$B") && Charset.isSupported(SEVEN_BIT)) {
            return new Encoding(Charset.forName(SEVEN_BIT), 0, true);
        }
        return invalidLine(StandardCharsets.UTF_8, 0) == 0 ? new Encoding(StandardCharsets.UTF_8, 0, false) : legacy();
    }

    private byte[] start() throws IOException {
        try (var in = bytes.open()) {
            return in.readNBytes(4096);
        }
    }

    private void refuseBinary(byte[] start) {
        int controls = 0;
        for (int i = 0; i < start.length; i++) {
            controls += start[i] >= 0 && start[i] < '\t' && !isBit(start, i) ? 1 : 0;
        }
        if (controls > 2 && controls * 64 > start.length) {
            throw refused("it is not text: from line 1 on it has binary data");
        }
    }

    private static boolean areZerosBits(byte[] text) {
        return IntStream.range(0, text.length).allMatch(at -> text[at] != 0 || isBit(text, at));
    }

    // MySQL writes a BIT(1) as its byte, alone in a cell.
    private static boolean isBit(byte[] text, int at) {
        return text[at] <= 1 && isCellBorder(text, at - 1) && isCellBorder(text, at + 1);
    }

    private static boolean isCellBorder(byte[] text, int at) {
        return at < 0 || at == text.length || ",;|\t\r\n\"".indexOf(text[at]) >= 0;
    }

    private Encoding legacy() throws IOException {
        List<OddWords.Word> words;
        try (var in = bytes.open()) {
            words = OddWords.of(in);
        }
        var encodings = new LegacyEncodings(words);
        var stranger = encodings.amidUtf8();
        if (stranger != null) {
            throw new KontorException(
                    Code.UNKNOWN_ENCODING,
                    name + ": the encoding cannot be detected: parts are UTF-8, but line " + stranger.line()
                            + " is not. Was it cut off there, or put together from several files?");
        }
        int at = encodings.telling();
        var line = "line " + words.get(at).line();
        var certain = encodings.certain();
        if (certain != null) {
            example = line + " reads '" + brief(certain.words().get(at)) + "'";
            return new Encoding(certain.charset(), 0, true);
        }
        var likely = encodings.likely();
        var answers = likely.stream()
                .map(one ->
                        "'" + brief(one.words().get(at)) + "' (" + one.charset().name() + ")")
                .toList();
        var question = "the encoding cannot be detected: it is not UTF-8, and " + line + " may read "
                + String.join(" or ", answers);
        if (chooser == null) {
            throw refused(question);
        }
        int chosen = chooser.choose(
                name + ": " + question, answers, likely.getFirst().charset());
        return new Encoding(likely.get(chosen).charset(), 0, false);
    }

    private static String brief(String word) {
        return word.length() <= SHOWN ? word : word.substring(0, SHOWN) + "...";
    }

    /** Returns the line of the first bytes that are invalid in an encoding, or 0 if there are none. */
    private long invalidLine(Charset charset, int mark) throws IOException {
        var decoder = charset.newDecoder();
        var raw = ByteBuffer.allocate(64 * 1024);
        var text = CharBuffer.allocate(2 * raw.capacity());
        long line = 1;
        char last = 0;
        try (var in = bytes.open()) {
            in.skipNBytes(mark);
            for (var ended = false; !ended; raw.compact()) {
                int count = in.read(raw.array(), raw.position(), raw.remaining());
                ended = count < 0;
                var result = decoder.decode(
                        raw.position(raw.position() + Math.max(count, 0)).flip(), text.clear(), ended);
                for (int i = 0; i < text.position(); i++) {
                    char next = text.get(i);
                    line += next == '\r' || (next == '\n' && last != '\r') ? 1 : 0;
                    last = next;
                }
                if (result.isError()) {
                    return line;
                }
            }
        }
        return 0;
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

        StrictReader(Reader in) {
            this.in = in;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            try {
                return in.read(buffer, offset, length);
            } catch (CharacterCodingException e) {
                throw refused("line " + invalidLine(encoding.charset, encoding.mark)
                        + " has bytes that are not valid in " + encoding.name());
            }
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}

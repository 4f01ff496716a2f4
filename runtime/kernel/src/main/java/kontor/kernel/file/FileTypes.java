package kontor.kernel.file;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Decides a file's media type from the declared one, its first bytes and its name. */
public final class FileTypes {
    /** The bytes that {@link #of} looks at. A PDF may begin anywhere within them. */
    public static final int HEAD_BYTES = 1024;

    private static final String UNKNOWN = "application/octet-stream";
    private static final String ZIP = "application/zip";
    private static final String OFFICE = "application/vnd.openxmlformats-officedocument.";

    /** Clients send these when nobody has named a type; curl sends the last. */
    private static final Set<String> UNDECLARED = Set.of("", UNKNOWN, "application/x-www-form-urlencoded");

    private static final Pattern TYPE = Pattern.compile("[a-z0-9][\\w.+-]{0,126}/[a-z0-9][\\w.+-]{0,126}");
    private static final Pattern CHARSET = Pattern.compile(";\\s*charset=\"?([\\w.:-]{1,40})");

    /** The beginnings of formats, as Latin-1. The PDF is last, because an archive may begin with one. */
    private static final List<Signature> SIGNATURES = List.of(
            new Signature("image/png", "\\x89PNG"),
            new Signature("image/jpeg", "\\xff\\xd8\\xff"),
            new Signature("image/gif", "GIF8[79]a"),
            new Signature("image/webp", "RIFF....WEBP"),
            new Signature("image/tiff", "II[*+]\\x00|MM\\x00[*+]"),
            new Signature(ZIP, "PK(\\x03\\x04|\\x05\\x06|\\x07\\x08)"),
            new Signature("application/gzip", "\\x1f\\x8b"),
            new Signature("application/pdf", ".*?%PDF"));

    private static final Map<String, String> BY_ENDING = Map.of(
            "txt", "text/plain",
            "md", "text/markdown",
            "csv", "text/csv",
            "json", "application/json",
            "xml", "application/xml",
            "heic", "image/heic",
            "mp4", "video/mp4",
            "docx", OFFICE + "wordprocessingml.document",
            "xlsx", OFFICE + "spreadsheetml.sheet",
            "pptx", OFFICE + "presentationml.presentation");

    private record Signature(String type, Pattern beginning) {
        Signature(String type, String beginning) {
            this(type, Pattern.compile(beginning, Pattern.DOTALL));
        }

        boolean begins(String head) {
            return beginning.matcher(head).lookingAt();
        }
    }

    private FileTypes() {}

    /** Returns the type to store. Refused (KON-1803) if the declared one is malformed, or if the first bytes contradict it. */
    public static String of(NewFile file, byte[] firstBytes) {
        var head = head(firstBytes);
        // A browser declares a picture by the ending of its name, and a customer cannot correct that.
        var declared = (ApiUploads.isCustomer(file.uploader()) ? corrected(file, firstBytes) : file.type())
                .toLowerCase(Locale.ROOT);
        var type = essence(declared);
        if (UNDECLARED.contains(type)) {
            return guessed(file.name(), head);
        }
        if (!TYPE.matcher(type).matches()) {
            throw refusal("the file's type is not a media type; expected one such as application/pdf");
        }
        if (type.equals("multipart/form-data")) {
            throw refusal(
                    "the body is a form; send the file's own bytes with their type, as curl --data-binary @FILE does");
        }
        if (contradicts(head, type)) {
            throw refusal("the file is declared as " + type + ", but its content is "
                    + (head.isEmpty() ? "empty" : recognised(head).orElse("something else"))
                    + "; send it with its real type");
        }
        var charset = CHARSET.matcher(declared);
        return charset.find() ? type + "; charset=" + charset.group(1) : type;
    }

    /**
     * Returns the real type of a file that is declared as another known format, and otherwise the declared one. It is for a sender who
     * cannot be asked to correct it, such as a server that calls every picture a JPEG.
     */
    public static String corrected(NewFile file, byte[] firstBytes) {
        var head = head(firstBytes);
        return contradicts(head, essence(file.type())) ? recognised(head).orElse(file.type()) : file.type();
    }

    private static String head(byte[] firstBytes) {
        return new String(firstBytes, 0, Math.min(firstBytes.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
    }

    private static String essence(String declared) {
        return bare(declared.toLowerCase(Locale.ROOT)).replace("image/jpg", "image/jpeg");
    }

    /** Returns a type without its parameters. */
    public static String bare(String type) {
        return type.split(";", 2)[0].strip();
    }

    private static boolean contradicts(String head, String type) {
        var format = type.startsWith(OFFICE) ? ZIP : type;
        // A protected document of Office is not an archive.
        var isProtected = type.startsWith(OFFICE) && head.startsWith("\u00d0\u00cf");
        return !isProtected && SIGNATURES.stream().anyMatch(one -> one.type.equals(format) && !one.begins(head));
    }

    private static Optional<String> recognised(String head) {
        return SIGNATURES.stream()
                .filter(one -> one.begins(head))
                .map(Signature::type)
                .findFirst();
    }

    private static String guessed(String name, String head) {
        var named = BY_ENDING.get(name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
        return named == null || contradicts(head, named) ? recognised(head).orElse(UNKNOWN) : named;
    }

    private static KontorException refusal(String problem) {
        return new KontorException(Code.FALSE_FILE_TYPE, problem + ". Nothing was stored");
    }
}

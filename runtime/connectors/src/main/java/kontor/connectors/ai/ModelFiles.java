package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import dev.langchain4j.data.message.Content;
import dev.langchain4j.data.message.ImageContent;
import dev.langchain4j.data.message.PdfFileContent;
import dev.langchain4j.data.message.TextContent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.FileTypes;
import kontor.kernel.file.NoFiles;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;

/** Turns files into parts of a prompt, during a call of the connector. */
final class ModelFiles {
    /** A request is built in memory, and in Base64 this is about the most that providers take. */
    private static final long MAX_BYTES = 20 * 1024 * 1024;

    /** The characters of one image in Base64. */
    private static final long MAX_ANTHROPIC_IMAGE = 10 * 1024 * 1024;

    private static final Set<String> IMAGES = Set.of("image/png", "image/jpeg", "image/gif", "image/webp");

    private ModelFiles() {}

    /** Returns the content of the files with these ids. Refused (KON-1811) if they are too large together, or no model reads their type. */
    static List<Content> of(JsonNode ids) {
        var files = FileStore.CURRENT.orElse(NoFiles.GIVEN);
        var all = ids.valueStream().map(id -> files.about(id.asText())).toList();
        long bytes = all.stream().mapToLong(StoredFile.About::size).sum();
        if (bytes > MAX_BYTES) {
            throw refusal("its files have " + bytes + " bytes; expected at most " + MAX_BYTES + " together");
        }
        return all.stream().map(about -> content(about, files)).toList();
    }

    static void requireImagesForAnthropic(List<Content> files) {
        for (var file : files) {
            long length = file instanceof ImageContent image
                    ? image.image().base64Data().length()
                    : 0;
            if (length > MAX_ANTHROPIC_IMAGE) {
                throw refusal("an image has " + length / 4 * 3 + " bytes, and Anthropic takes at most "
                        + MAX_ANTHROPIC_IMAGE / 4 * 3
                        + " bytes and 8,000 pixels a side; scale it down in a step first");
            }
        }
    }

    private static Content content(StoredFile.About about, FileStore files) {
        var type = FileTypes.bare(about.type());
        try (var content = files.open(about.id())) {
            if (IMAGES.contains(type)) {
                return ImageContent.from(
                        Base64.getEncoder().encodeToString(content.readAllBytes()),
                        type,
                        ImageContent.DetailLevel.AUTO);
            }
            if (type.equals("application/pdf")) {
                return PdfFileContent.from(Base64.getEncoder().encodeToString(content.readAllBytes()), type);
            }
            if (type.startsWith("text/") || type.endsWith("json") || type.endsWith("xml")) {
                return TextContent.from("The file " + about.name() + ":\n" + text(about, content.readAllBytes()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw refusal(about.id() + " is " + type + "; expected PNG, JPEG, GIF, WebP, PDF or text");
    }

    private static String text(StoredFile.About about, byte[] bytes) {
        var named = about.type().split("charset=", 2);
        try {
            var charset = named.length == 2 ? Charset.forName(named[1]) : StandardCharsets.UTF_8;
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException | IllegalArgumentException e) {
            throw refusal(about.id() + " is not in the charset of its type, " + about.type()
                    + "; expected UTF-8, or a type that names another");
        }
    }

    static KontorException refusal(String problem) {
        return new KontorException(Code.FILE_NOT_FOR_MODEL, "the model cannot be asked: " + problem);
    }
}

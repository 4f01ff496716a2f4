package kontor.connectors.fetch;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.FileTypes;
import kontor.kernel.file.NewFile;
import kontor.kernel.file.NoFiles;
import kontor.kernel.model.Json;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;

/** Files as the bodies of requests and responses, during a call of the connector. */
final class FileTransfer {
    private static final Pattern ENCODED_NAME =
            Pattern.compile("(?i)filename\\*\\s*=\\s*utf-8'[\\w-]*'((?:[^;%\\s]|%\\p{XDigit}{2}){1,999})");
    private static final Pattern NAME = Pattern.compile("(?i)filename\\s*=\\s*(?:\"([^\"]+)\"|([^;\"\\s]+))");

    private FileTransfer() {}

    private static FileStore files() {
        return FileStore.CURRENT.orElse(NoFiles.GIVEN);
    }

    /** Returns a body that streams a file, with the given type or else its own. It is never sent again after a broken connection. */
    static RequestBody body(String id, @Nullable String type) {
        var files = files();
        var about = files.about(id);
        return new RequestBody() {
            @Override
            public @Nullable MediaType contentType() {
                return MediaType.parse(type == null ? about.type() : type);
            }

            @Override
            public long contentLength() {
                return about.size();
            }

            @Override
            public boolean isOneShot() {
                return true;
            }

            @Override
            public void writeTo(BufferedSink sink) throws IOException {
                try (var content = files.open(id)) {
                    content.transferTo(sink.outputStream());
                }
            }
        };
    }

    /** Stores the body of a response, and returns the file's id. */
    static JsonNode store(Response response, String key) throws IOException {
        var file =
                new NewFile(name(response), Objects.requireNonNullElse(response.header("Content-Type"), ""), key, null);
        var type = FileTypes.corrected(
                file, response.peekBody(FileTypes.HEAD_BYTES).bytes());
        var content = Objects.requireNonNull(response.body()).byteStream();
        return Json.of(
                files().put(new NewFile(file.name(), type, key, null), content).id());
    }

    private static String name(Response response) {
        var disposition = Objects.requireNonNullElse(response.header("Content-Disposition"), "");
        var encoded = ENCODED_NAME.matcher(disposition);
        var plain = NAME.matcher(disposition);
        String name;
        if (encoded.find()) {
            name = URLDecoder.decode(encoded.group(1).replace("+", "%2B"), StandardCharsets.UTF_8);
        } else if (plain.find()) {
            name = Objects.requireNonNullElse(plain.group(1), plain.group(2));
        } else {
            name = response.request().url().pathSegments().getLast();
        }
        // The end has the extension.
        return name.substring(name.offsetByCodePoints(
                0, Math.max(0, name.codePointCount(0, name.length()) - NewFile.MAX_NAME)));
    }
}

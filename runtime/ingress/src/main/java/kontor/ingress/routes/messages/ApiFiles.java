package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Base64;
import java.util.Objects;
import kontor.ingress.http.Call;
import kontor.ingress.http.MediaType;
import kontor.ingress.http.Reply;
import kontor.ingress.routes.Downloads;
import kontor.kernel.file.ApiUploads;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.NewFile;
import kontor.kernel.file.ServedFiles;
import kontor.kernel.message.Ids;
import kontor.sdk.KontorException;
import kontor.sdk.RawBody;
import kontor.sdk.builtin.API;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Files and bytes at {@code /api}: as the body of a request, and as that of its response. */
final class ApiFiles {
    /** The largest body from a caller without an account, who may be anybody. */
    static final long MAX_ANONYMOUS_BYTES = 25 * 1024 * 1024;

    private ApiFiles() {}

    /** Stores the body that begins with {@code head}, and returns the reference to it. */
    static RawBody stored(ServedFiles files, Call call, ApiCallers.Caller caller, byte[] head) {
        long max = caller.account() == null ? Math.min(MAX_ANONYMOUS_BYTES, files.maxBytes()) : files.maxBytes();
        if (call.headers().contentLength().orElse(0) > max) {
            throw tooLarge(max);
        }
        var key = call.idempotencyKey();
        var file = new NewFile(
                call.query().joined().getOrDefault("name", ""),
                Objects.requireNonNullElse(call.header(HeaderNames.CONTENT_TYPE), ""),
                key == null ? null : Ids.hash(Call.sourceOf(ApiRoutes.SOURCE, caller.owner()), key),
                ApiUploads.uploader(caller.account()));
        var content = new SequenceInputStream(new ByteArrayInputStream(head), limited(call.stream(), head.length, max));
        return new RawBody(RawBody.Encoding.FILE, files.put(file, content).id());
    }

    private static InputStream limited(InputStream rest, long before, long max) {
        return new FilterInputStream(rest) {
            private long count = before;

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int read = in.read(into, offset, length);
                count += Math.max(read, 0);
                if (count > max) {
                    throw tooLarge(max);
                }
                return read;
            }
        };
    }

    private static KontorException tooLarge(long max) {
        return new KontorException(
                Code.FILE_TOO_LARGE,
                "the body has more than the " + max + " bytes that this caller may send; nothing was stored");
    }

    /** Returns the response whose body stands for a file or for bytes; null for any other. {@code type} is the rule's own. */
    static @Nullable Reply response(FileStore files, Call call, JsonNode response, @Nullable String type) {
        int status = response.path("status").asInt();
        var body = response.path("body").asText();
        return switch (response.path("headers").path(API.Response.BODY_HEADER).asText()) {
            case "file" -> {
                var reply = status == 200 ? Downloads.of(files, call, body) : Downloads.whole(files, call, body);
                yield status == 200 ? reply : new Reply(status, reply.headers(), reply.content());
            }
            case "bytes" ->
                type != null && MediaType.parse(type).isJson()
                        ? null
                        : Reply.of(
                                status,
                                type == null ? "application/octet-stream" : type,
                                Base64.getDecoder().decode(body));
            default -> null;
        };
    }
}

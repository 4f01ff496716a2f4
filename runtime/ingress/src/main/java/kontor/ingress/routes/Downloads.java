package kontor.ingress.routes;

import io.helidon.http.HeaderNames;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.FileTypes;
import kontor.kernel.file.NewFile;

/** Answers with a file's bytes, in such a way that a browser never executes them with the node's origin. */
public final class Downloads {
    private static final Pattern ACTIVE = Pattern.compile(".*(java|ecma|j|live)script.*|text/css");

    private Downloads() {}

    /** Returns a 200 with the file. Its content is opened first, so that a missing one is still answered with a problem. */
    public static Reply of(FileStore files, Call call, String id) {
        var about = files.about(id);
        var content = call.method().equals("HEAD") ? InputStream.nullInputStream() : files.open(id);
        return Reply.streamed(harmless(about.type()), out -> {
                    try (content) {
                        content.transferTo(out);
                    }
                })
                .with(HeaderNames.CONTENT_LENGTH, Long.toString(about.size()))
                .with(HeaderNames.CONTENT_DISPOSITION, disposition(about.name()))
                .with(HeaderNames.create("X-Content-Type-Options"), "nosniff")
                .with(HeaderNames.create("Content-Security-Policy"), "sandbox; default-src 'none'")
                // A cache would keep a forgotten file, and one whose link has expired.
                .with(HeaderNames.CACHE_CONTROL, "private, no-store");
    }

    // A page of this origin may load its scripts and styles from any path.
    private static String harmless(String type) {
        var bare = FileTypes.bare(type);
        return ACTIVE.matcher(bare).matches() ? "text/plain" : type;
    }

    /** Names the file twice, as RFC 6266 says: in ASCII for old clients, and in UTF-8. */
    private static String disposition(String name) {
        var saved = NewFile.saved(name);
        var encoded = URLEncoder.encode(saved, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
        return "attachment; filename=\"" + saved.replaceAll("[^ -~]|[\"%;]", "_") + "\"; filename*=UTF-8''" + encoded;
    }
}

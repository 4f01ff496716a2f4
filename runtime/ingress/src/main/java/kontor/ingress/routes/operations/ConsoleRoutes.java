package kontor.ingress.routes.operations;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.kernel.message.Ids;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console's static files: the page at the root and its assets. The console gets all its data from the API.
 */
public final class ConsoleRoutes {
    private static final String FOLDER = "kontor/console/";
    private static final String LIBRARIES = "META-INF/resources/webjars/";
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*\\.(js|css|svg)");
    private static final Map<String, String> LIBRARY = Map.of(
            "preact.js", "preact/10.26.4/dist/preact.module.js",
            "hooks.js", "preact/10.26.4/hooks/dist/hooks.module.js",
            "uplot.js", "uplot/1.6.30/dist/uPlot.esm.js",
            "uplot.css", "uplot/1.6.30/dist/uPlot.min.css");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    /** Allows no other origin and no inline script. Inline styles are allowed, because emails have their own. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
            + " img-src 'self' data: blob:; connect-src 'self'; frame-src 'self' blob:; object-src blob:; base-uri 'none'; form-action 'none';"
            + " frame-ancestors 'none'";

    private static final List<Map.Entry<HeaderName, String>> HEADERS = List.of(
            Map.entry(HeaderNames.create("Content-Security-Policy"), POLICY),
            Map.entry(HeaderNames.create("X-Content-Type-Options"), "nosniff"),
            Map.entry(HeaderNames.create("Referrer-Policy"), "no-referrer"),
            Map.entry(HeaderNames.CACHE_CONTROL, "no-cache"));

    private final Map<String, File> files = new ConcurrentHashMap<>();

    private record File(byte[] bytes, String type, String tag) {}

    public List<Route> routes() {
        var doc = new Route.Doc("The console", List.of(), null, 200, null);
        return List.of(
                Route.of("GET", "/", doc, _ -> reply("index.html", FOLDER + "index.html"))
                        .needs(RequiredAccess.NO_CREDENTIAL),
                Route.of("GET", "/console/{file}", doc, this::own).needs(RequiredAccess.NO_CREDENTIAL),
                Route.of("GET", "/console/lib/{file}", doc, this::library).needs(RequiredAccess.NO_CREDENTIAL));
    }

    private Reply own(Call call) {
        var name = call.variable("file");
        if (!NAME.matcher(name).matches()) {
            throw unknown(name);
        }
        return reply(name, FOLDER + name);
    }

    private Reply library(Call call) {
        var name = call.variable("file");
        var resource = LIBRARY.get(name);
        if (resource == null) {
            throw unknown(name);
        }
        return reply("lib/" + name, LIBRARIES + resource);
    }

    private Reply reply(String name, String resource) {
        var file = files.computeIfAbsent(name, _ -> load(name, resource));
        var reply = Reply.of(200, file.type(), file.bytes());
        for (var header : HEADERS) {
            reply = reply.with(header.getKey(), header.getValue());
        }
        return reply.with(HeaderNames.ETAG, file.tag());
    }

    private static File load(String name, String resource) {
        var bytes = read(resource);
        if (bytes == null) {
            throw unknown(name);
        }
        if (name.equals("lib/hooks.js")) {
            // Browsers cannot resolve an import by package name.
            bytes = new String(bytes, StandardCharsets.UTF_8)
                    .replace("from\"preact\"", "from\"./preact.js\"")
                    .getBytes(StandardCharsets.UTF_8);
        }
        var tag =
                '"' + HexFormat.of().formatHex(Ids.digest(new String(bytes, StandardCharsets.ISO_8859_1)), 0, 8) + '"';
        return new File(bytes, TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain"), tag);
    }

    private static byte @Nullable [] read(String resource) {
        try (var in = ConsoleRoutes.class.getClassLoader().getResourceAsStream(resource)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KontorException unknown(String name) {
        return new KontorException(Code.NOT_FOUND, "the console has no file '" + name + "'");
    }
}

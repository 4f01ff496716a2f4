package kontor.ingress.http;

import io.helidon.http.HeaderNames;
import io.helidon.http.WritableHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import kontor.ingress.access.Principal;
import kontor.kernel.access.Rights;

/** Builds requests for tests. */
public final class Calls {
    private Calls() {}

    public static Call get(String target, String... headers) {
        return call("GET", target, "", headers);
    }

    /** A request with a body; headers as {@code "Name: value"}. */
    public static Call post(String target, String body, String... headers) {
        return call("POST", target, body, headers);
    }

    static Call call(String method, String target, String body, String... headers) {
        int question = target.indexOf('?');
        var path = question < 0 ? target : target.substring(0, question);
        var query = question < 0 ? "" : target.substring(question + 1);
        var given = WritableHeaders.create();
        for (var header : headers) {
            var parts = header.split(": ", 2);
            given.add(HeaderNames.create(parts[0]), parts[1]);
        }
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        var call = new Call(
                method, UrlPaths.split(path), query, given, max -> Arrays.copyOf(bytes, Math.min(max, bytes.length)));
        call.caller(Principal.LOCAL, Rights.ALL);
        return call;
    }
}

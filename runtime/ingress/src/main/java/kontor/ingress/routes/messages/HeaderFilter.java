package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.Header;
import io.helidon.http.Headers;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.ingress.http.HeaderText;
import kontor.kernel.model.Json;

/**
 * Selects the request headers that are stored in a message. Stored credentials would be readable in the console and in
 * backups.
 */
public final class HeaderFilter {
    /** Selects all headers that do not look like credentials. */
    public static final String ANY = "*";

    private static final Pattern SECRET_NAME = Pattern.compile(
            "(^|.*[-_])(auth|authorization|authentication|token|jwt|bearer|cookie2?|session|sessionid|sid|secret|password"
                    + "|passwd|pwd|passphrase|credentials?|apikey|appkey|(api|app|access|subscription|functions?|private|account|client"
                    + "|license|master|admin)[-_]?key)([-_].*|$)");
    private static final Pattern SECRET_VALUE =
            Pattern.compile("(?i)(bearer|basic|digest|negotiate) .*|eyJ[\\w-]+\\.[\\w.-]+");

    private final Set<String> named;
    private final boolean any;

    HeaderFilter(List<String> kept) {
        this.named = Set.copyOf(
                kept.stream().map(name -> name.strip().toLowerCase(Locale.ROOT)).toList());
        this.any = named.contains(ANY);
    }

    /** Returns the selected headers by their lower-case names. */
    ObjectNode apply(Headers headers) {
        var kept = Json.object();
        for (var header : headers) {
            var name = header.headerName().lowerCase();
            if (named.contains(name) || any && !isSecret(name, header)) {
                kept.put(name, HeaderText.of(header.values()));
            }
        }
        return kept;
    }

    private static boolean isSecret(String name, Header header) {
        return SECRET_NAME.matcher(name).matches()
                || header.allValues().stream()
                        .anyMatch(value -> SECRET_VALUE.matcher(value).matches());
    }
}

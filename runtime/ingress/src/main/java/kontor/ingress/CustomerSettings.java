package kontor.ingress;

import java.time.Duration;
import java.util.List;
import kontor.ingress.http.PublicPath;
import org.jspecify.annotations.Nullable;

/**
 * The settings for callers who are not staff: browsers at {@code /api}, and people who decide a task by its link.
 *
 * @param publicUrl the node's URL for them, without a final slash; null if it has none
 * @param taskLinks how long the link of a task without a deadline is valid; zero if tasks have no links
 * @param origins the origins whose pages may call {@code /api}, as browsers send them; {@code *} for all
 * @param publicPaths the paths under {@code /api} that need no token, such as {@code GET /products/*}
 * @param perMinute the requests per minute for each address that calls without an account; 0 for no limit
 * @param proxies the number of proxies in front of the node that add to {@code X-Forwarded-For}
 * @param hidesErrors whether {@code /api} withholds the details of errors, which may be about other customers
 */
public record CustomerSettings(
        @Nullable String publicUrl,
        Duration taskLinks,
        List<String> origins,
        List<String> publicPaths,
        int perMinute,
        int proxies,
        boolean hidesErrors) {
    /** No origins, no public paths and no links. */
    public static final CustomerSettings NONE = new CustomerSettings(null, Duration.ZERO, List.of(), List.of(), 0, 0);

    /** Refused with KON-1001 if a public path could never match as it is meant. */
    public CustomerSettings {
        origins = List.copyOf(origins);
        publicPaths = List.copyOf(publicPaths);
        publicPaths.forEach(PublicPath::parse);
    }

    /** Creates the settings of a node that shows the details of errors. */
    public CustomerSettings(
            @Nullable String publicUrl,
            Duration taskLinks,
            List<String> origins,
            List<String> publicPaths,
            int perMinute,
            int proxies) {
        this(publicUrl, taskLinks, origins, publicPaths, perMinute, proxies, false);
    }
}

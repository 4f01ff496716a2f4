package kontor.connectors.fetch;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The limits of {@code api.fetch}.
 *
 * @param timeout for a whole exchange, redirects included, unless the request sets its own
 * @param maxAnswer the maximum size of a response, in bytes
 * @param allow host names, and networks such as {@code 10.1.0.0/16}, that may be fetched from although they are not public
 * @param credentials by host name: the header that is added to every request to that host
 * @param rewrite URL prefixes, each ending with a slash, and their replacements
 */
public record FetchSettings(
        Duration timeout,
        int maxAnswer,
        List<String> allow,
        Map<String, Credential> credentials,
        Map<String, String> rewrite) {
    /** 30 seconds, 1 MiB, public addresses only. */
    public static FetchSettings standard() {
        return new FetchSettings(Duration.ofSeconds(30), 1024 * 1024, List.of(), Map.of(), Map.of());
    }

    /**
     * The credential for a host.
     *
     * @param header the name of the header, such as {@code Authorization}
     * @param value its value, from the environment or a file
     */
    public record Credential(String header, String value) {
        /** The credential without its value. */
        @Override
        public String toString() {
            return "Credential[" + header + "]";
        }
    }
}

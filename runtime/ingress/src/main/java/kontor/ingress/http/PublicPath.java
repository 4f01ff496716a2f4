package kontor.ingress.http;

import java.util.List;
import java.util.Set;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code http.api.public-paths}.
 *
 * @param method the method; null for any
 * @param segments the path under {@code /api}; {@code *} is any one segment, and a final {@code **} any number
 */
public record PublicPath(@Nullable String method, List<String> segments) {
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE");
    private static final String ONE = "*";
    private static final String REST = "**";

    /** Parses an entry such as {@code GET /products/*}. Refused with KON-1001 if it could never match as it is meant. */
    public static PublicPath parse(String entry) {
        var words = entry.strip().split("\\s+", -1);
        var method = words.length == 2 ? words[0] : null;
        var path = words[words.length - 1];
        if (words.length > 2 || (method != null && !METHODS.contains(method)) || !path.startsWith("/")) {
            throw invalid(entry, "a path, with or without a method in capitals before it");
        }
        if (path.equals("/api") || path.startsWith("/api/")) {
            throw invalid(entry, "the path without /api, as a rule sees it");
        }
        var segments = withoutFinalSlash(List.of(path.substring(1).split("/", -1)));
        for (int i = 0; i < segments.size(); i++) {
            var segment = segments.get(i);
            var wildcard = segment.equals(ONE) || (segment.equals(REST) && i == segments.size() - 1);
            if (!wildcard && (!isPlain(segment) || segment.matches(".*[*?{].*"))) {
                throw invalid(entry, "whole segments, * for any one of them, or ** at the end for any number");
            }
        }
        return new PublicPath(method, segments);
    }

    private static KontorException invalid(String entry, String expected) {
        return new KontorException(
                Code.INVALID_CONFIGURATION,
                "http.api.public-paths has '" + entry + "'; expected " + expected + ", such as \"GET /products/*\"");
    }

    /** Whether this entry covers a call; {@code path} has its decoded segments under {@code /api}. */
    public boolean covers(String called, List<String> path) {
        if (method != null && !method.equals(called) && !(method.equals("GET") && called.equals("HEAD"))) {
            return false;
        }
        var given = withoutFinalSlash(path);
        var open = !segments.isEmpty() && segments.getLast().equals(REST);
        int fixed = open ? segments.size() - 1 : segments.size();
        if ((open ? given.size() < fixed : given.size() != fixed)
                || !given.stream().allMatch(PublicPath::isPlain)) {
            return false;
        }
        for (int i = 0; i < fixed; i++) {
            if (!segments.get(i).equals(ONE) && !segments.get(i).equals(given.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static List<String> withoutFinalSlash(List<String> path) {
        return !path.isEmpty() && path.getLast().isEmpty() ? path.subList(0, path.size() - 1) : path;
    }

    // A rule gets the segments joined, so these would look like another path to it.
    private static boolean isPlain(String segment) {
        return !segment.isEmpty()
                && !segment.equals(".")
                && !segment.equals("..")
                && segment.indexOf('/') < 0
                && segment.indexOf('\\') < 0;
    }
}

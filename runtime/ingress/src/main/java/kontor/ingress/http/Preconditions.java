package kontor.ingress.http;

import io.helidon.http.HeaderNames;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Conditional requests: {@code If-Match} and {@code If-None-Match}. An entity's ETag is its version in quotes. */
public final class Preconditions {
    private static final String ANY = "*";
    private static final long ANY_VERSION = -1;

    private Preconditions() {}

    /**
     * Returns the required version: -1 for any, null for no condition. Refused (KON-2412) if the tag is not a version.
     */
    public static @Nullable Long ifMatch(Call call) {
        var given = call.header(HeaderNames.IF_MATCH);
        if (given == null || given.isBlank()) {
            return null;
        }
        var tag = given.strip();
        if (tag.equals(ANY)) {
            return ANY_VERSION;
        }
        try {
            long version = Long.parseLong(
                    tag.startsWith("\"") && tag.endsWith("\"") && tag.length() > 2
                            ? tag.substring(1, tag.length() - 1)
                            : tag);
            if (version >= 0) {
                return version;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a negative number.
        }
        throw failed("If-Match is " + given + ", which is not a version; expected one like \"3\", or *");
    }

    /** Whether the entity must not exist. */
    public static boolean ifNoneMatch(Call call) {
        var given = call.header(HeaderNames.IF_NONE_MATCH);
        return given != null && given.strip().equals(ANY);
    }

    /** Returns the reply, or 304 without a body if it is to a read and the caller already has this version. */
    public static Reply conditionalGet(Call call, Reply reply) {
        var tag = reply.status() == 200 && call.headers().contains(HeaderNames.IF_NONE_MATCH)
                ? reply.header(HeaderNames.ETAG)
                : null;
        return tag != null && hasAlready(call, tag) ? reply.withoutContent(304) : reply;
    }

    /** Whether a call reads something of which it has the version with this tag. */
    public static boolean hasAlready(Call call, String tag) {
        var given = call.header(HeaderNames.IF_NONE_MATCH);
        if (given == null || !(call.method().equals("GET") || call.method().equals("HEAD"))) {
            return false;
        }
        // A compressing proxy turns the ETag into a weak one, which still means the same version.
        return Stream.of(given.split(",", -1))
                .map(one -> one.strip().replaceFirst("^W/", ""))
                .anyMatch(one -> one.equals(ANY) || one.equals(tag));
    }

    public static KontorException failed(String detail) {
        return new KontorException(Code.OTHER_VERSION, detail);
    }
}

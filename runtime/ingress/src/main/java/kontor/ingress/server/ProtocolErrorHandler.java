package kontor.ingress.server;

import io.helidon.http.DirectHandler;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerResponseHeaders;
import io.helidon.http.Status;
import java.util.List;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Turns errors that occur before routing (a malformed request line, oversized headers) into problem responses. */
final class ProtocolErrorHandler implements DirectHandler {
    private static final Status HEADERS_TOO_LARGE = Status.create(431, "Request Header Fields Too Large");

    /** The start of Helidon's message when it withholds the reason. */
    private static final String GENERIC_MESSAGE = "Bad request, see server log";

    @Override
    public TransportResponse handle(
            TransportRequest request,
            EventType event,
            Status status,
            ServerResponseHeaders headers,
            @Nullable String message) {
        var reported = message != null && message.contains("Header size exceeded") ? HEADERS_TOO_LARGE : status;
        var code = switch (reported.code()) {
            case 413 -> Code.BODY_TOO_LARGE.id();
            case 414, 431 -> Code.HEAD_TOO_LONG.id();
            case 503 -> Code.NODE_UNAVAILABLE.id();
            default -> reported.code() < 500 ? Code.MALFORMED_REQUEST.id() : Code.INTERNAL_ERROR.id();
        };
        var reply = Problems.of(reported.code(), code, detail(reported, message), List.of());
        var response =
                TransportResponse.builder().status(reported).headers(headers).keepAlive(false);
        response.header(HeaderNames.CONTENT_TYPE, Problems.TYPE);
        if (reply.content() instanceof Reply.Content.Buffered(var bytes)) {
            response.entity(bytes);
        }
        return response.build();
    }

    private static String detail(Status status, @Nullable String message) {
        if (message == null || message.isEmpty() || status.code() >= 500) {
            return "the request could not be answered";
        }
        return message.startsWith(GENERIC_MESSAGE)
                ? "the first line or a header is malformed; expected a request as GET /db HTTP/1.1"
                : message;
    }
}

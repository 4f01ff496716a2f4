package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Problem;
import kontor.kernel.model.Shapes;
import kontor.kernel.run.replay.Values;
import kontor.sdk.EarlyAnswer;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.API;
import kontor.sdk.spi.Code;

/** Reads the body of a request to {@code /api} as a record. A body that does not fit is the caller's mistake, and no reason for a retry. */
final class RequestBodies {
    private static final int STATUS = 400;

    private RequestBodies() {}

    /** Returns the body, or ends the rule with a problem (RFC 9457) as its response. */
    static <T> T as(JsonNode body, Class<T> type) {
        var fit = Fit.whole(body, Shapes.of(type), "");
        if (!fit.fits()) {
            throw answer(
                    body.isObject() || !type.isRecord()
                            ? fit.problems()
                            : List.of(new Problem("", "expected a JSON object")));
        }
        try {
            return Values.of(fit.value(), type);
        } catch (KontorException e) {
            // The record's own constructor has refused the values.
            var reason = String.valueOf(e.getMessage()).replaceFirst("(?s)^.*?, problem: ", "");
            throw answer(List.of(new Problem("", reason)));
        }
    }

    private static EarlyAnswer answer(List<Problem> problems) {
        var code = Code.MALFORMED_REQUEST;
        var first = problems.getFirst();
        var problem = Json.object()
                .put("type", "urn:kontor:error:" + code.id())
                .put("title", "Malformed request")
                .put("status", STATUS)
                .put(
                        "detail",
                        "the body does not fit: " + first.detail()
                                + (first.pointer().isEmpty() ? "" : " (" + first.pointer() + ")"))
                .put("code", code.id())
                .set("errors", Json.of(problems));
        return new EarlyAnswer(new API.Response(STATUS, Map.of("Content-Type", "application/problem+json"), problem));
    }
}

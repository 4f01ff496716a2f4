package kontor.kernel.personal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.sdk.spi.Code;

/**
 * A copy of a forgotten person's data that could not be deleted yet. The node keeps trying. Internal to the runtime.
 *
 * @param code the stable code of the cause
 * @param detail where the copy is, and what to do
 */
public record PendingErasure(String code, String detail) {
    /** The member that lists them in the result of forgetting. */
    public static final String MEMBER = "pending";

    /** Returns those that a result lists. */
    public static List<PendingErasure> in(JsonNode result) {
        return result.path(MEMBER)
                .valueStream()
                .map(one -> new PendingErasure(
                        one.path("code").asText(), one.path("detail").asText()))
                .toList();
    }

    /** Adds some to the outcome of forgetting, unless that has erased nothing. */
    public static Outcome addTo(Outcome outcome, List<PendingErasure> more) {
        if (more.isEmpty()) {
            return outcome;
        }
        return switch (outcome) {
            case Outcome.Done(var result) ->
                new Outcome.Done(Json.object()
                        .set(
                                MEMBER,
                                Json.of(Stream.concat(in(result).stream(), more.stream())
                                        .toList())));
            case Outcome.Refused(var code, var detail, var _)
            when Code.PLAIN_VALUES_REMAIN.is(code) ->
                new Outcome.Refused(
                        code,
                        detail
                                + more.stream()
                                        .map(one -> ". " + one.code + " " + one.detail)
                                        .collect(Collectors.joining()));
            case Outcome.Refused refused -> refused;
        };
    }
}

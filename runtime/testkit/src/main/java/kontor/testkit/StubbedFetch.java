package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;
import kontor.kernel.port.FetchFailures;
import kontor.sdk.spi.Code;

/** Gives the status of a stubbed response the meaning that it has on a node. */
final class StubbedFetch implements OutsideWorld.Answer {
    static final String OPERATION = "fetch.fetch";

    private final OutsideWorld.Answer stub;
    private final boolean isStrict;
    private boolean hasWarned;

    StubbedFetch(OutsideWorld.Answer stub, boolean isStrict) {
        this.stub = stub;
        this.isStrict = isStrict;
    }

    @Override
    public JsonNode to(JsonNode request, int call) throws Exception {
        var response = Json.of(stub.to(request, call));
        int status = response.path("status").asInt();
        if (FetchFailures.isFailure(status)) {
            var said = "the stub for " + request.path("url").asText() + " answered " + status;
            if (isStrict) {
                throw FetchFailures.refusal(status, said + ": " + response.path("body"), null);
            }
            warn(said);
        }
        return response;
    }

    // A story is played again for each assertion that follows a new event.
    private void warn(String said) {
        if (!hasWarned) {
            hasWarned = true;
            System.err.println(
                    "warning: " + Code.STUBBED_FAILURE + " " + said
                            + ", which the rule gets as a success, although the call would fail on a node; use edition 2, or let the stub throw");
        }
    }
}

package kontor.connectors.sandbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.model.Json;

/** An error of the imitated Stripe (https://docs.stripe.com/api/errors). */
final class StripeRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final ObjectNode error;

    StripeRefusal(int status, ObjectNode error) {
        super(error.path("message").asText(), null, false, false);
        this.status = status;
        this.error = error;
    }

    static StripeRefusal of(int status, String message) {
        return new StripeRefusal(status, Json.object().put("type", "invalid_request_error").put("message", message));
    }

    static StripeRefusal missing(String what, String id) {
        return of(404, "No such " + what + ": '" + id + "'").with("code", "resource_missing");
    }

    /** Refuses a parameter that names an object which does not exist. */
    static StripeRefusal unknown(String parameter, String id) {
        return invalid(parameter, "No such " + parameter + ": '" + id + "'").with("code", "resource_missing");
    }

    static StripeRefusal invalid(String parameter, String message) {
        return of(400, message).with("param", parameter);
    }

    static StripeRefusal required(String parameter) {
        return invalid(parameter, "Missing required param: " + parameter + ".").with("code", "parameter_missing");
    }

    static StripeRefusal unrecognized(SandboxRequest request) {
        return of(404, "Unrecognized request URL (" + request.method() + ": /" + request.path() + ").");
    }

    StripeRefusal with(String field, String value) {
        error.put(field, value);
        return this;
    }

    SandboxResponse response() {
        return SandboxResponse.json(status, Json.object().set("error", error));
    }
}

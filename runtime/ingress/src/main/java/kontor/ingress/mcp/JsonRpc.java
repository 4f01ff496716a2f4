package kontor.ingress.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Reply;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A JSON-RPC 2.0 message, as the Model Context Protocol uses it.
 *
 * @param method the method's name
 * @param params the parameters; empty if none are given
 * @param id the request's id; null for a notification
 */
record JsonRpc(String method, ObjectNode params, @Nullable JsonNode id) {
    static final int PARSE_ERROR = -32700;
    static final int INVALID_REQUEST = -32600;
    static final int METHOD_NOT_FOUND = -32601;
    static final int INVALID_PARAMS = -32602;
    static final int HEADER_MISMATCH = -32020;
    static final int UNSUPPORTED_VERSION = -32022;

    private static final String VERSION = "2.0";
    static final String IS_VERSION = "'const':'" + VERSION + "'";
    static final String IS_ID = "'type':['string','integer']";

    @Schema(name = "JsonRpc", required = true)
    record Request(
            @Schema(with = IS_VERSION) String jsonrpc,
            @Schema(with = IS_ID) @Omitted @Nullable JsonNode id,
            String method,
            @Omitted @Nullable ObjectNode params) {}

    @Schema(name = "JsonRpcAnswer")
    record Answer(
            @Schema(with = IS_VERSION) String jsonrpc,
            @Schema(with = IS_ID) @Omitted @Nullable JsonNode id,
            @Omitted @Nullable ObjectNode result,
            @Omitted @Nullable Failure error) {}

    record Failure(int code, String message, ObjectNode data) {}

    /** A JSON-RPC error, with the HTTP status to send it with. */
    static final class RpcException extends KontorException {
        private static final long serialVersionUID = 1L;
        private final int status;
        private final int error;
        private final transient ObjectNode data;

        RpcException(int status, int error, Code code, String detail) {
            this(status, error, code.id(), detail);
        }

        private RpcException(int status, int error, String code, String detail) {
            super(code, detail);
            this.status = status;
            this.error = error;
            this.data = Json.object().put("code", code);
        }

        /** Adds a member to the error's data. */
        RpcException with(String name, JsonNode value) {
            data.set(name, value);
            return this;
        }

        /** Returns the error response; {@code id} is null if the request's id could not be read. */
        Reply reply(@Nullable JsonNode id) {
            var failure = new Failure(error, code() + ": " + getMessage(), data);
            return Reply.json(status, new Answer(VERSION, id, null, failure));
        }
    }

    /** Parses a message; returns null for a response, which needs no reply. */
    static @Nullable JsonRpc read(byte[] body) {
        if (!(parsed(body) instanceof ObjectNode message)) {
            throw invalid("expected one JSON-RPC message, an object; batches are not accepted");
        }
        if (!message.path("jsonrpc").asText().equals(VERSION)) {
            throw invalid("expected \"jsonrpc\": \"2.0\"");
        }
        if (!message.has("method") && (message.has("result") || message.has("error"))) {
            return null;
        }
        var method = message.path("method").textValue();
        if (method == null) {
            throw invalid("expected a method, as \"tools/list\"");
        }
        var params = message.get("params");
        if (params != null && !params.isObject()) {
            throw invalid("expected params to be an object");
        }
        return new JsonRpc(method, params == null ? Json.object() : (ObjectNode) params, id(message));
    }

    private static JsonNode parsed(byte[] body) {
        try {
            return Json.parseWhole(body);
        } catch (KontorException e) {
            throw new RpcException(400, PARSE_ERROR, e.code(), String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable JsonNode id(ObjectNode message) {
        var id = message.get("id");
        if (id != null && !id.isTextual() && !id.isIntegralNumber()) {
            throw invalid("expected the id to be text or a whole number");
        }
        return id;
    }

    static RpcException invalid(String detail) {
        return new RpcException(400, INVALID_REQUEST, Code.MCP_INVALID_REQUEST, detail);
    }

    /** Returns the response to this request. */
    Reply answer(ObjectNode result) {
        return Reply.json(200, new Answer(VERSION, id, result, null));
    }
}

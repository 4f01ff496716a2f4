package kontor.ingress.mcp;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import kontor.ingress.http.Call;
import kontor.ingress.mcp.JsonRpc.RpcException;
import kontor.kernel.model.Json;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The supported versions of the Model Context Protocol, and the checks of the version that a request states. */
final class McpVersions {
    private static final String STATELESS = "2026-07-28";
    /** The versions with a handshake, newest first. */
    static final List<String> WITH_HANDSHAKE = List.of("2025-11-25", "2025-06-18");
    /** All versions, newest first. */
    static final List<String> SUPPORTED = List.of(STATELESS, "2025-11-25", "2025-06-18");
    /** The prefix of the protocol's own members of {@code _meta}. */
    static final String META = "io.modelcontextprotocol/";
    /** The method that calls a tool. */
    static final String CALL = "tools/call";

    private static final HeaderName VERSION = HeaderNames.create("Mcp-Protocol-Version");
    private static final HeaderName METHOD = HeaderNames.create("Mcp-Method");
    private static final HeaderName NAME = HeaderNames.create("Mcp-Name");
    private static final String ENCODED = "=?base64?";

    private McpVersions() {}

    /** Whether a request uses the stateless protocol. Refused (KON-1451) if it states an unsupported version. */
    static boolean isStateless(JsonRpc message, Call call) {
        var header = call.header(VERSION);
        var inBody = versionInBody(message);
        for (var version : new @Nullable String[] {header, inBody}) {
            if (version != null && !SUPPORTED.contains(version)) {
                throw new RpcException(
                                400,
                                JsonRpc.UNSUPPORTED_VERSION,
                                Code.MCP_UNSUPPORTED_VERSION,
                                "the protocol version " + version + " is not supported; expected one of " + SUPPORTED)
                        .with("supported", Json.of(SUPPORTED))
                        .with("requested", Json.of(version));
            }
        }
        return STATELESS.equals(header) || inBody != null;
    }

    private static @Nullable String versionInBody(JsonRpc message) {
        return message.params().path("_meta").path(META + "protocolVersion").textValue();
    }

    /**
     * Refuses a stateless request that lacks required metadata (KON-1455), or whose headers contradict its body
     * (KON-1452): a proxy decides by the headers, so they must describe the call that is executed.
     */
    static void check(JsonRpc message, Call call) {
        var inBody = versionInBody(message);
        if (inBody == null
                || !message.params()
                        .path("_meta")
                        .path(META + "clientCapabilities")
                        .isObject()) {
            throw new RpcException(
                    400,
                    JsonRpc.INVALID_PARAMS,
                    Code.MCP_INVALID_PARAMETERS,
                    "expected _meta with " + META + "protocolVersion and " + META + "clientCapabilities");
        }
        requireHeader(VERSION, call, inBody);
        requireHeader(METHOD, call, message.method());
        if (message.method().equals(CALL)) {
            requireHeader(NAME, call, message.params().path("name").asText());
        }
    }

    private static void requireHeader(HeaderName header, Call call, String value) {
        var given = call.header(header);
        if (given == null || !decoded(given).equals(value)) {
            throw new RpcException(
                    400,
                    JsonRpc.HEADER_MISMATCH,
                    Code.MCP_HEADER_MISMATCH,
                    "the header " + header.defaultCase() + " is " + (given == null ? "missing" : "'" + given + "'")
                            + ", the body says '" + value + "'");
        }
    }

    private static String decoded(String value) {
        if (!value.startsWith(ENCODED) || !value.endsWith("?=")) {
            return value;
        }
        try {
            var bytes = Base64.getDecoder().decode(value.substring(ENCODED.length(), value.length() - 2));
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return value;
        }
    }
}

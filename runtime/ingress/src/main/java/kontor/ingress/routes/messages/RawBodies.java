package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.Limits;
import kontor.kernel.model.Json;
import kontor.sdk.RawBody;

/** Puts the exact bytes of a request into the data of its message. */
final class RawBodies {
    /** The member that holds the bytes. */
    static final String RAW = "raw";

    /** Up to this body size, the data need not be measured. */
    private static final int SMALL = 8 * 1024;

    private RawBodies() {}

    /** Adds the bytes, compressed if the message would otherwise be too large. Returns whether they fit. */
    static boolean add(ObjectNode data, byte[] bytes) {
        if (bytes.length <= SMALL) {
            data.set(RAW, Json.of(RawBody.of(bytes)));
            return true;
        }
        if (fits(data, RawBody.of(bytes)) || fits(data, RawBody.compressed(bytes))) {
            return true;
        }
        data.putNull(RAW);
        return false;
    }

    private static boolean fits(ObjectNode data, RawBody raw) {
        return Json.bytes(data.set(RAW, Json.of(raw))).length <= Limits.MESSAGE;
    }
}

package kontor.kernel.message;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The outcome of a step or a run. */
public sealed interface Outcome {
    /** A result; JSON null if there is none. */
    record Done(JsonNode value) implements Outcome {}

    /**
     * A refusal.
     *
     * @param code the stable code
     * @param detail the explanation: what was given, what was expected, and what to do
     */
    record Refused(String code, String detail) implements Outcome {
        public Refused(Code code, String detail) {
            this(code.id(), detail);
        }

        /** Returns the exception that the author's code sees. */
        public KontorException thrown() {
            return new KontorException(code, detail);
        }
    }

    /** The outcome that the callers waiting for a run get when it is cancelled. */
    Refused CANCELLED = new Refused(Code.ANSWER_CANCELLED, "the run that answers was cancelled");

    /** Returns a success without a result. */
    static Outcome done() {
        return new Done(Json.of(null));
    }
}

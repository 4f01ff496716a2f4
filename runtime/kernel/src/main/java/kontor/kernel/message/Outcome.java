package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.Limits;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The outcome of a step or a run. */
public sealed interface Outcome {
    /** A result; JSON null if there is none. */
    record Done(JsonNode value) implements Outcome {}

    /**
     * A refusal.
     *
     * @param code the stable code
     * @param detail the explanation: what was given, what was expected, and what to do
     * @param stackTrace where the code has failed; only in a run's own record
     */
    record Refused(
            String code,
            String detail,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String stackTrace) implements Outcome {
        public Refused(String code, String detail) {
            this(code, detail, null);
        }

        public Refused(Code code, String detail) {
            this(code.id(), detail);
        }

        /** Returns the exception that the author's code sees. */
        public KontorException thrown() {
            return stackTrace == null
                    ? new KontorException(code, detail)
                    : new RecordedFailure(code, detail, stackTrace);
        }

        /** Returns a copy with a stack trace, unless the detail has left no room for it. */
        @ApiStatus.Internal
        public Refused at(@Nullable String trace) {
            boolean fits = trace != null && Sizes.ofText(detail) + Sizes.ofText(trace) <= Limits.DETAIL;
            return new Refused(code, detail, fits ? trace : null);
        }

        /** Returns the error as other runs and callers get it. */
        @ApiStatus.Internal
        public Refused withoutStackTrace() {
            return stackTrace == null ? this : new Refused(code, detail);
        }
    }

    /** The outcome that the callers waiting for a run get when it is cancelled. */
    Refused CANCELLED = new Refused(Code.ANSWER_CANCELLED, "the run that answers was cancelled");

    /** Returns a success without a result. */
    static Outcome done() {
        return new Done(Json.of(null));
    }
}

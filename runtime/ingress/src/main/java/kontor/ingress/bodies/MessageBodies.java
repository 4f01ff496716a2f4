package kontor.ingress.bodies;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Cause;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.TraceContext;
import kontor.kernel.personal.PendingErasure;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/** The replies about messages: their acceptance, their outcome and their entries in the log. */
public final class MessageBodies {
    /** The type that a cause shows for a write over HTTP, instead of the internal message that carried it. */
    private static final String HTTP = "http";

    private MessageBodies() {}

    /** An accepted message whose runs may not have ended. */
    @Schema(name = "Accepted", required = true)
    public record Accepted(String id, String type, boolean duplicate, List<RunBrief> runs) {
        public static Accepted of(Admitted admitted) {
            var runs = admitted.runs().stream().map(run -> new RunBrief(run.id(), run.rule(), null, null));
            return new Accepted(admitted.id(), admitted.type(), admitted.duplicate(), runs.toList());
        }
    }

    /** A deletion or an erasure that is not complete. Once its run has ended, {@code pending} lists the copies that remain. */
    @Schema(name = "Incomplete", required = true)
    public record Incomplete(
            String id,
            String type,
            boolean duplicate,
            List<RunBrief> runs,
            @Omitted @Nullable List<PendingErasure> pending) {
        public static Incomplete of(Accepted accepted, List<PendingErasure> pending) {
            return new Incomplete(accepted.id, accepted.type, accepted.duplicate, accepted.runs, pending);
        }
    }

    /** An accepted message with its outcome. */
    @Schema(name = "Done", required = true)
    public record Done(
            String id,
            String type,
            boolean duplicate,
            @Omitted @Nullable JsonNode result,
            @Omitted @Nullable RefusalView error,
            List<RunBrief> runs) {
        public static Done of(Admitted admitted) {
            var result = admitted.answer() instanceof Outcome.Done(var value) ? value : null;
            var error = RefusalView.of(admitted.answer());
            var runs = admitted.runs().stream()
                    .map(run -> new RunBrief(run.id(), run.rule(), run.state(), RefusalView.of(run.error())));
            return new Done(admitted.id(), admitted.type(), admitted.duplicate(), result, error, runs.toList());
        }
    }

    @Schema(name = "RunBrief", required = true)
    public record RunBrief(
            String id,
            String rule,
            @Omitted @Nullable RunState state,
            @Omitted @Nullable RefusalView error) {}

    @Schema(name = "Refusal", required = true)
    public record RefusalView(String code, String detail) {
        /** Returns null unless the outcome is a refusal. */
        public static @Nullable RefusalView of(@Nullable Outcome outcome) {
            return outcome instanceof Outcome.Refused(var code, var detail, var _)
                    ? new RefusalView(code, detail)
                    : null;
        }
    }

    @Schema(name = "Message")
    public record MessageView(
            String id,
            String source,
            String type,
            String subject,
            Instant time,
            String trace,
            JsonNode data,
            @Nullable CauseView cause,
            List<RunBrief> runs) {
        public static MessageView of(LoggedMessage logged) {
            var message = logged.message();
            var runs = logged.runs().stream().map(run -> new RunBrief(run.id(), run.rule(), run.state(), null));
            return new MessageView(
                    message.id(),
                    message.source(),
                    message.type(),
                    message.subject(),
                    message.time(),
                    TraceContext.idOf(message),
                    message.data(),
                    CauseView.of(message.cause()),
                    runs.toList());
        }
    }

    @Schema(name = "Messages", required = true)
    public record Messages(
            List<MessageView> items, @Nullable String cursor) {}

    @Schema(name = "Cause", with = "'type':['object','null']")
    public record CauseView(
            @Nullable String event,
            @Nullable String type,
            @Nullable String run,
            @Nullable String rule,
            @Nullable Integer step,
            @Nullable String by,

            @Schema("The caller who answered the last task on the way here") @Omitted @Nullable
            String decidedBy,

            @Nullable String trace) {
        /** Returns null for a cause that has nothing but a trace. */
        public static @Nullable CauseView of(@Nullable Cause cause) {
            if (cause == null || cause.within(null).equals(Cause.UNKNOWN)) {
                return null;
            }
            var type = HttpWrite.TYPE.equals(cause.type()) ? HTTP : cause.type();
            var trace = TraceContext.parse(cause.traceparent());
            var traceId = trace == null ? null : trace.id();
            return new CauseView(
                    cause.event(),
                    type,
                    cause.run(),
                    cause.rule(),
                    cause.step(),
                    cause.by(),
                    cause.decidedBy(),
                    traceId);
        }
    }
}

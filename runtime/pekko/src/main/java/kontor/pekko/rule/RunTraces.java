package kontor.pekko.rule;

import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.message.TraceContext;
import kontor.kernel.port.Spans;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.run.RunTrace;
import kontor.kernel.shard.Out;
import kontor.pekko.node.NodeContext;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Reports messages and the attempts of a run as spans, and puts the run's ids into its thread's log context. */
public final class RunTraces {
    private static final Logger LOG = LoggerFactory.getLogger("kontor.run");

    private final Spans spans;
    private final RunTrace trace;
    private final boolean recorded;
    private final Instant began;
    private final long beganNanos = System.nanoTime();

    RunTraces(Spans spans, RunTrace trace, Instant now) {
        this.spans = spans;
        this.trace = trace;
        this.recorded = spans.records(trace.place());
        this.began = now;
    }

    // --- messages

    /** Returns a message's own position in its trace, as a {@code traceparent} header value. */
    public static String placeOf(Message message, NodeContext node) {
        return TraceContext.above(message, node.status().meters().spans()::samples)
                .at(TraceContext.spanOf(message))
                .traceparent();
    }

    /** Reports that a message was accepted. */
    public static void accepted(Message message, NodeContext node) {
        var spans = node.status().meters().spans();
        if (spans != Spans.NONE) {
            var above = TraceContext.above(message, spans::samples);
            if (spans.records(above)) {
                spans.over(RunTrace.accepted(message, above, node.clock().instant()));
            }
        }
    }

    /** Reports runs that have reached a final state. */
    public static void over(List<Out.Over> ended, NodeContext node) {
        ended.forEach(one -> logFailure(one.run()));
        var spans = node.status().meters().spans();
        if (spans == Spans.NONE) {
            return;
        }
        for (var one : ended) {
            var trace = RunTrace.of(one.run(), one.message(), spans::samples);
            if (spans.records(trace.place())) {
                spans.over(trace.over(one.run(), node.clock().instant()));
            }
        }
    }

    private static void logFailure(RunRecord run) {
        if (run.state() == RunState.FAILED && run.error() != null) {
            LOG.warn(
                    "a run of {} has failed with {}; see GET /runs/{}{}",
                    run.rule(),
                    run.error().code(),
                    run.id(),
                    LoggedFrames.of(run, run.error().stackTrace()));
        }
    }

    /** Logs the release that a run has chosen; for the rows of an {@code each}, which may be millions, at debug level. */
    static void chose(RunRecord run, RunRelease release) {
        var log = run.row() == null ? LOG.atInfo() : LOG.atDebug();
        if (release.stays() != null) {
            log.log("run {} of {} stays with release {}: {}", run.id(), run.rule(), release.id(), release.stays());
        } else {
            log.log("run {} of {} moved to release {}", run.id(), run.rule(), release.id());
        }
    }

    // --- one attempt of a run

    /** Adds the ids to everything that this thread logs from now on. The thread belongs to this run alone. */
    void bindLogContext() {
        MDC.put("event", trace.message().id());
        MDC.put("run", trace.run().id());
        MDC.put("rule", trace.run().rule());
        MDC.put("trace_id", trace.place().id());
        MDC.put("span_id", trace.place().span());
    }

    RunTrace trace() {
        return trace;
    }

    boolean isRecorded() {
        return recorded;
    }

    Spans spans() {
        return spans;
    }

    void suspended(Suspension reason) {
        var how = switch (reason) {
            case Suspension.Sleep _ -> "sleep";
            case Suspension.Paused _ -> "pause";
            case Suspension.ReadAgain _ -> "conflict";
            case Suspension.Next _, Suspension.AnyOf _ -> "next";
            case Suspension.Reply _ -> "ask";
            case Suspension.Each _ -> "each";
            case Suspension.UndoBranches _ -> "undo";
            case Suspension.Branch branch -> branch.plan().first() ? "first" : "all";
        };
        over(how, null);
    }

    // An error's detail may quote business data, so it is stored with the run and not logged.
    void ended(End end) {
        switch (end) {
            case End.Returned _ -> over("returned", null);
            case End.Threw(var code, var _, var stackTrace) -> threw(code, stackTrace);
            case End.Postponed waiting when Code.CALL_POSTPONED.is(waiting.code()) -> over("sleep", null);
            case End.Postponed(var code, var _, var _, var stackTrace) -> threw(code, stackTrace);
            case End.Stopped(var code, var _, var _) -> {
                LOG.info("stopped with {}; see GET /runs/{}", code, trace.run().id());
                over("stopped", code);
            }
            case End.Blocked(var code, var _) -> {
                LOG.warn("blocked with {}; see GET /runs/{}", code, trace.run().id());
                over("blocked", code);
            }
            case End.Undone(var error) -> over("undone", error.code());
            case End.Unreachable _ -> {
                LOG.warn("the store or an entity could not be reached; retrying");
                over("unreachable", Code.UNREACHABLE.id());
            }
        }
    }

    private void threw(String code, @Nullable String stackTrace) {
        if (Refusals.isAnswer(code, false)) {
            LOG.info("refused with {}; see GET /runs/{}", code, trace.run().id());
        } else {
            LOG.warn(
                    "an attempt has failed with {}; see GET /runs/{}{}",
                    code,
                    trace.run().id(),
                    LoggedFrames.of(trace.run(), stackTrace));
        }
        over("threw", code);
    }

    void cancelled() {
        over("cancelled", null);
    }

    private void over(String how, @Nullable String error) {
        if (recorded) {
            spans.over(trace.attempt(how, began, began.plusNanos(System.nanoTime() - beganNanos), error));
        }
    }
}

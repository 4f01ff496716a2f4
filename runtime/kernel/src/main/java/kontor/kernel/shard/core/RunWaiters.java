package kontor.kernel.shard.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.flow.Hold;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.shard.Out;
import org.jspecify.annotations.Nullable;

/**
 * The callers that wait for the runs of their messages to end. They are only in memory: after a crash a caller repeats
 * its request.
 */
public final class RunWaiters {
    private final ShardContext context;
    private final Map<Object, Submission> byWaiter = new IdentityHashMap<>();
    private final Map<String, OpenMessage> byRun = new HashMap<>();

    private final Map<String, List<Object>> watchers = new HashMap<>();
    private final Map<Object, String> watched = new IdentityHashMap<>();

    /** A submission whose runs are not all ended. */
    private static final class Submission {
        final Object waiter;
        final List<Object> results = new ArrayList<>();
        int open;

        Submission(Object waiter) {
            this.waiter = waiter;
        }
    }

    /** A message whose runs are not all ended. */
    private static final class OpenMessage {
        final Submission waiting;
        final Message message;
        final Map<String, RunView> runs = new LinkedHashMap<>();

        @Nullable
        Outcome answer;

        int open;

        OpenMessage(Submission waiting, Message message) {
            this.waiting = waiting;
            this.message = message;
        }
    }

    public RunWaiters(ShardContext context) {
        this.context = context;
    }

    /** Collects the results of one submission. */
    public final class ResultCollector {
        private final Submission waiting;
        private final boolean wait;

        private ResultCollector(Object waiter, boolean wait) {
            this.waiting = new Submission(waiter);
            this.wait = wait;
        }

        public void refused(Result result) {
            waiting.results.add(result);
        }

        public void taken(Message message, List<RunRecord> runs) {
            var open = new OpenMessage(waiting, message);
            for (var run : runs) {
                open.runs.put(run.id(), view(run));
                if (wait && !run.state().ended() && !waitsForOperator(run.rule())) {
                    open.open++;
                    byRun.put(run.id(), open);
                }
            }
            if (open.open > 0) {
                waiting.open++;
            }
            waiting.results.add(open);
        }

        public void done(Out out) {
            if (waiting.open == 0) {
                answer(waiting, out);
            } else {
                byWaiter.put(waiting.waiter, waiting);
            }
        }
    }

    private boolean waitsForOperator(String rule) {
        var reason = context.pauses().reasonFor(rule);
        return reason == Hold.Reason.RULE_PAUSE || reason == Hold.Reason.NODE_PAUSE;
    }

    public ResultCollector collect(Object waiter, boolean wait) {
        return new ResultCollector(waiter, wait);
    }

    public static RunView view(RunRecord run) {
        return new RunView(run.id(), run.rule(), run.state(), run.error());
    }

    /** Notes a run's new state. If the run has ended, answers the callers that wait for it. */
    public void moved(RunRecord run, @Nullable Outcome outcome, Out out) {
        if (run.state().ended()) {
            ended(run.id(), out);
        }
        var open = byRun.get(run.id());
        if (open == null) {
            return;
        }
        open.runs.put(run.id(), view(run));
        if (!run.state().ended()) {
            return;
        }
        byRun.remove(run.id());
        var rule = context.model().ruleOf(run);
        if (rule != null && rule.answers()) {
            open.answer = outcome;
        }
        if (--open.open == 0 && --open.waiting.open == 0) {
            byWaiter.remove(open.waiting.waiter);
            answer(open.waiting, out);
        }
    }

    /** Registers a caller that has resent a message, and waits for a run of the original. */
    public void watch(String run, Object waiter) {
        watchers.computeIfAbsent(run, _ -> new ArrayList<>()).add(waiter);
        watched.put(waiter, run);
    }

    public void ended(String run, Out out) {
        List.copyOf(watchers.getOrDefault(run, List.of())).forEach(waiter -> stop(waiter, out));
    }

    public void stop(Object waiter, Out out) {
        var run = watched.remove(waiter);
        if (run != null) {
            watchers.computeIfPresent(run, (_, all) -> all.remove(waiter) && all.isEmpty() ? null : all);
            out.effect(Effect.Operated.done(waiter));
        }

        var waiting = byWaiter.remove(waiter);
        if (waiting != null) {
            byRun.values().removeIf(open -> open.waiting == waiting);
            answer(waiting, out);
        }
    }

    private static void answer(Submission waiting, Out out) {
        var results = new ArrayList<Result>(waiting.results.size());
        waiting.results.forEach(one -> results.add(one instanceof OpenMessage open ? taken(open) : (Result) one));
        out.effect(new Effect.Submitted(waiting.waiter, results));
    }

    private static Result taken(OpenMessage open) {
        var runs = List.copyOf(open.runs.values());
        var done = runs.stream().allMatch(run -> run.state().ended());
        return new Result.Taken(open.message, done, runs, open.answer);
    }
}

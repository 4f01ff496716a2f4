package kontor.node.release;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import kontor.kernel.guard.Fence;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.model.Model;
import kontor.kernel.release.ChangeCheck.NotTried;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Replays open runs with a candidate's code. Each method returns the reason why the run cannot move, or throws
 * {@link NotTried} in place of a call outside a step.
 */
record Replays(BusinessCode code) {
    private static final long REPLAY_SECONDS = 20;

    /** Fences the replay's thread alone, because other runs may be executing the same release. */
    Optional<String> onNode(Model model, OpenRun open) {
        refuseKnownCalls(model, open);
        var fence = new AtomicReference<Fence>();
        // If the replay does not end, its fence stays.
        var verdict = replay(model, open, task -> {
            var thread = Thread.ofVirtual().unstarted(task);
            fence.set(Fence.around(thread));
            thread.start();
        });
        try (var ended = Objects.requireNonNull(fence.get())) {
            refuseStopped(ended);
            return obstacle(verdict, model, open);
        }
    }

    /** Relies on a fence around the whole release. */
    Optional<String> inside(Fence fence, Model model, OpenRun open) {
        refuseKnownCalls(model, open);
        var _ = fence.takeLatest();
        var obstacle = unfenced(model, open);
        refuseStopped(fence);
        // A static initialiser that was stopped earlier has left its class unusable, so a failure proves nothing.
        if (!fence.stopped().isEmpty() && obstacle.orElse("").contains("the code fails")) {
            throw new NotTried(String.join(" or ", fence.stopped()));
        }
        return obstacle;
    }

    static Optional<String> unfenced(Model model, OpenRun open) {
        return obstacle(replay(model, open, Thread::startVirtualThread), model, open);
    }

    private void refuseKnownCalls(Model model, OpenRun open) {
        var rule = model.rule(open.run().rule());
        for (var call : code.outsideCalls()) {
            if (rule != null && call.affectsReplayOf(rule.name())) {
                throw new NotTried(call.located());
            }
        }
    }

    private static void refuseStopped(Fence fence) {
        var call = fence.takeLatest();
        if (call.isPresent()) {
            throw new NotTried(call.get());
        }
    }

    private static Optional<String> obstacle(DryRun.Verdict verdict, Model model, OpenRun open) {
        if (verdict.needsOwnCode() && model.keptRuleOf(open.run()) != null) {
            throw new NotTried();
        }
        return verdict.obstacle();
    }

    private static DryRun.Verdict replay(Model model, OpenRun open, Executor threads) {
        try {
            return DryRun.verdict(model, open, threads)
                    .orTimeout(REPLAY_SECONDS, TimeUnit.SECONDS)
                    .join();

        } catch (CompletionException e) {
            throw new KontorException(
                    Code.ENDLESS_REPLAY,
                    "the replay of run " + open.run().id() + " with the new code of "
                            + open.run().rule() + " came to no result within " + REPLAY_SECONDS + " s (" + e.getCause()
                            + "); look for a loop without steps",
                    e);
        }
    }
}

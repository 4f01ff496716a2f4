package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;

/** Replays a run's recorded steps with other code, and stops after them: the host has no store, no entities and no connectors. */
public final class DryRun {
    private DryRun() {}

    /**
     * Returns the reason why a run cannot move to the code of a model; empty if it can.
     *
     * @param threads gives each replay a virtual thread, which is abandoned at its end
     */
    public static CompletableFuture<Optional<String>> obstacle(Model model, OpenRun open, Executor threads) {
        return replay(
                model,
                new Ticket(
                        open.run(),
                        open.message(),
                        open.steps(),
                        false,
                        open.run().wasInterrupted()),
                threads);
    }

    /** Like {@link #obstacle}, for a forced move: recorded steps count as done, whatever their values were. */
    public static CompletableFuture<Optional<String>> obstacleToForcing(Model model, OpenRun open, Executor threads) {
        var run = open.run()
                .following(
                        open.run().release().forcing(Integer.MAX_VALUE),
                        open.run().fingerprint());
        return replay(model, new Ticket(run, open.message(), open.steps(), false), threads);
    }

    private static CompletableFuture<Optional<String>> replay(Model model, Ticket ticket, Executor threads) {
        var host = new Host(model, ticket.run().startedAt(), new CompletableFuture<>());
        threads.execute(() -> {
            try {
                Resumption.tryNewest(ticket, host, host);
            } catch (Throwable e) {
                host.verdict().completeExceptionally(e);
            }
        });
        return host.verdict();
    }

    private record Host(Model model, Instant clock, CompletableFuture<Optional<String>> verdict)
            implements RunHost, Trial {
        @Override
        public void fits() {
            end(Optional.empty());
        }

        @Override
        public void differs(String reason) {
            end(Optional.of(reason));
        }

        private void end(Optional<String> obstacle) {
            verdict.complete(obstacle);
            new CompletableFuture<>().join();
        }

        @Override
        public void checkpoint(Progress progress) {
            // A replay is never cancelled.
        }

        @Override
        public CompletionStage<Optional<ActiveRun>> parent(EachPage page) {
            return CompletableFuture.completedStage(Optional.empty());
        }

        @Override
        public <T> T await(CompletionStage<T> stage) {
            return stage.toCompletableFuture().join();
        }

        @Override
        public void finish(Progress progress, End end) {
            differs("the run whose each(...) it belongs to was deleted");
        }

        @Override
        public boolean hasStore() {
            return false;
        }

        @Override
        public Store store() {
            throw effect();
        }

        @Override
        public void record(Progress progress) {
            throw effect();
        }

        @Override
        public void suspend(Progress progress, Suspension reason) {
            throw effect();
        }

        @Override
        public Outcome reply(int step) {
            throw effect();
        }

        @Override
        public EntityAnswer entity(EntityRequest request) {
            throw effect();
        }

        @Override
        public JsonNode connector(String name, String operation, JsonNode request, String key) {
            throw effect();
        }

        private static IllegalStateException effect() {
            return new IllegalStateException("a trial ends before its first effect");
        }
    }
}

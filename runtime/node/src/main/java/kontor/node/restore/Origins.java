package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.port.NodePause.Origin;
import kontor.kernel.port.NodePause.Repeats;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the restored store may repeat a run of the abandoned timeline. The run that sends a mail is rarely
 * the one that decided to, so the causes are followed back to something that the restored store has. Blocks.
 */
final class Origins {
    private static final int MAX_CHAIN = 10_000;
    private static final int REMEMBERED = 20_000;

    private final Store restored;
    private final Store abandoned;

    /** The sources of runs that the restored store lacks. */
    private final LinkedHashMap<String, Source> known = new LinkedHashMap<>();

    /** The beginning of a chain of causes. */
    record Source(Repeats repeats, @Nullable Origin origin) {
        Source(Repeats repeats, RunRecord run) {
            this(repeats, new Origin(run.id(), run.rule(), run.subject(), null));
        }
    }

    Origins(Store restored, Store abandoned) {
        this.restored = restored;
        this.abandoned = abandoned;
    }

    Source of(RunWithSteps run) {
        return await(restored.run(run.run().id()))
                .map(own -> new Source(own.run().state().ended() ? Repeats.NO : Repeats.RUN, own.run()))
                .orElseGet(() -> ofNew(run));
    }

    /** The cause of a post is the previous one in its queue, so its event is followed instead. */
    Source ofWebhook(RunWithSteps run, JsonNode post) {
        var source = post.path("source").asText();
        var event = post.path("event").asText();
        var logged = await(abandoned.message(source, event));
        if (logged.isEmpty() || await(restored.run(run.run().id())).isPresent()) {
            return of(run);
        }
        if (await(restored.message(source, event)).isPresent()) {
            return new Source(Repeats.MESSAGE, (Origin) null);
        }
        var cause = logged.get().message().cause();
        var sent = sentInRestored(cause);
        var sender = sent == null ? sender(cause) : null;
        if (sender != null) {
            return ofNew(sender);
        }
        return sent == null ? new Source(Repeats.NO, (Origin) null) : sent;
    }

    private Source ofNew(RunWithSteps first) {
        var chain = new ArrayList<String>();
        var run = first;
        Source source = null;
        while (source == null) {
            source = known.get(run.run().id());
            chain.add(run.run().id());
            if (source == null) {
                source =
                        chain.size() > MAX_CHAIN ? new Source(Repeats.UNKNOWN, run.run()) : sentInRestored(run.cause());
            }
            if (source == null) {
                var sender = sender(run.cause());
                if (sender == null) {
                    source = ofFirst(run);
                } else {
                    run = sender;
                }
            }
        }
        for (var id : chain) {
            known.putLast(id, source);
        }
        while (known.size() > REMEMBERED) {
            known.pollFirstEntry();
        }
        return source;
    }

    private @Nullable RunWithSteps sender(@Nullable Cause cause) {
        return cause == null || cause.run() == null
                ? null
                : await(abandoned.run(cause.run())).orElse(null);
    }

    /** Returns null unless the restored store has the run that is the cause. */
    private @Nullable Source sentInRestored(@Nullable Cause cause) {
        if (cause == null || cause.run() == null) {
            return null;
        }
        var sender = await(restored.run(cause.run())).orElse(null);
        if (sender == null) {
            return null;
        }
        var hadSent = sender.steps().stream()
                .anyMatch(step -> Integer.valueOf(step.index()).equals(cause.step()) && step.outcome() != null);
        if (hadSent) {
            return new Source(Repeats.MESSAGE, sender.run());
        }
        return new Source(sender.run().state().ended() ? Repeats.NO : Repeats.RUN, sender.run());
    }

    /** Judges a run whose message came from outside, from a schedule, or from a run that has been pruned. */
    private Source ofFirst(RunWithSteps first) {
        var cause = first.cause() == null ? Cause.UNKNOWN : first.cause();
        if (cause.run() != null) {
            return new Source(Repeats.UNKNOWN, first.run());
        }
        var isTick = first.run().source().equals(Message.SCHEDULES) && cause.by() == null;
        return new Source(isTick ? Repeats.SCHEDULE : Repeats.NO, first.run());
    }
}

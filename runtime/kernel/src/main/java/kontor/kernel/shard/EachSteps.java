package kontor.kernel.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.Limits;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Hands out the rows of {@code each} steps in pages, spread over all shards, a few pages at a time. */
final class EachSteps {
    private final Settings settings;
    private final Outbox outbox;
    private final Runs runs;
    private final Map<String, OpenStep> open = new HashMap<>();

    private static final class OpenStep {
        final String run;
        final int step;
        EachState state;
        boolean reading;

        OpenStep(String run, int step, EachState state) {
            this.run = run;
            this.step = step;
            this.state = state;
        }
    }

    EachSteps(Settings settings, Outbox outbox, Runs runs, ShardSnapshot snapshot) {
        this.settings = settings;
        this.outbox = outbox;
        this.runs = runs;
        snapshot.each()
                .forEach(each ->
                        open.put(key(each.run(), each.step()), new OpenStep(each.run(), each.step(), each.state())));
    }

    private static String key(String run, int step) {
        return run + "." + step;
    }

    void recover(List<OpenEach> steps, Instant now, Out out) {
        steps.forEach(each -> advance(open.get(key(each.run(), each.step())), now, out));
    }

    void open(String run, int step, String noun, JsonNode where, Instant now, Out out) {
        var state = EachState.initial(noun, where);
        var each = new OpenStep(run, step, state);
        open.put(key(run, step), each);
        out.event(new ShardEvent.EachMoved(run, step, state));
        advance(each, now, out);
    }

    void close(String run, int step, Out out) {
        if (open.remove(key(run, step)) != null) {
            out.event(new ShardEvent.EachMoved(run, step, null));
        }
    }

    /** Cancels a step: no more pages are handed out, and the pages under way are cancelled too. */
    void cancel(String run, int step, @Nullable String by, Instant now, Out out) {
        var each = open.get(key(run, step));
        if (each == null) {
            return;
        }
        close(run, step, out);
        for (int page : each.state.inFlight()) {
            var shard = Ids.shard(EachPage.id(run, step, page), settings.shards());
            outbox.post(shard, new Envelope.PageCancelled(run, step, page, by), now, out);
        }
    }

    private void advance(@Nullable OpenStep each, Instant now, Out out) {
        if (each == null) {
            return;
        }
        var state = each.state;
        if (state.allPagesDone()) {
            var result = Json.object().put("completed", state.completed()).put("failed", state.failed());
            if (!state.failures().isEmpty()) {
                result.set("failures", Json.of(state.failures()));
            }

            end(each, new Done(result), now, out);
        } else if (!state.exhausted() && !each.reading && state.inFlight().size() < settings.pagesInFlight()) {
            each.reading = true;
            out.effect(new Effect.ReadPage(each.run, each.step, state, settings.pageSize()));
        }
    }

    private void end(OpenStep each, Outcome outcome, Instant now, Out out) {
        out.event(new ShardEvent.Answered(each.run, each.step, outcome, now));
        close(each.run, each.step, out);
        runs.suspended().answered(each.run);
    }

    /** Ends a step whose query the store has refused. The rows that were handed out continue. */
    void refused(String run, int step, Refused refusal, Instant now, Out out) {
        var each = open.get(key(run, step));
        if (each != null) {
            end(each, each.state.nextPage() == 0 ? refusal : unfinished(each.state, refusal), now, out);
        }
    }

    // A manual retry repeats a step that the store refused, and would visit the first rows twice.
    private static Refused unfinished(EachState state, Refused refusal) {
        return new Refused(
                Code.ROWS_FAILED,
                "the rows after '" + state.after() + "' were not visited, because of " + refusal.code() + " ("
                        + refusal.detail() + "); visit them with a new message, then cancel this run to dismiss it");
    }

    /** Hands out the ids that were read as the next page. */
    void read(ActiveRun parent, int step, List<String> ids, Instant now, Out out) {
        var each = open.get(key(parent.run().id(), step));
        if (each == null) {
            return;
        }
        each.reading = false;
        var before = each.state;
        each.state = before.afterRead(ids, settings.pageSize());
        if (!each.state.allPagesDone()) {
            out.event(new ShardEvent.EachMoved(each.run, each.step, each.state));
        }
        if (!ids.isEmpty()) {
            var page = message(parent, step, before.nextPage(), ids, now);
            outbox.post(Ids.shard(page.id(), settings.shards()), new Envelope.Sent(page), now, out);
        }
        advance(open.get(key(each.run, each.step)), now, out);
    }

    private Message message(ActiveRun parent, int step, int page, List<String> ids, Instant now) {
        var run = parent.run();
        var named = EachPage.naming(parent, step, page, ids);
        var data = isSmall(parent) ? named.carrying(parent, null) : named;
        var id = EachPage.id(run.id(), step, page);
        var tree = runs.passes().withKeys(Wire.tree(data), parent);
        return Message.of(id, Message.RUNS, EachPage.TYPE, id, now, tree, Ids.hash(id))
                .atDepth(parent.message().depth() + 1);
    }

    // Carrying a few bytes costs less than reading the parent for each page.
    private static boolean isSmall(ActiveRun parent) {
        return parent.run().row() == null
                && WriteSizes.message(parent.message())
                                + parent.steps().stream()
                                        .mapToLong(WriteSizes::step)
                                        .sum()
                        <= Limits.EACH_PARENT;
    }

    void done(Envelope.PageDone done, Instant now, Out out) {
        var each = open.get(key(done.run(), done.step()));
        if (each == null || !each.state.inFlight().contains(done.page())) {
            return;
        }
        each.state = each.state.afterPage(done);
        if (!each.state.allPagesDone()) {
            out.event(new ShardEvent.EachMoved(done.run(), done.step(), each.state));
        }
        advance(each, now, out);
    }
}

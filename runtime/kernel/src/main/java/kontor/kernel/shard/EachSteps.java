package kontor.kernel.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.Limits;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunTrace;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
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
                .forEach(one -> open.put(key(one.run(), one.step()), new OpenStep(one.run(), one.step(), one.state())));
    }

    private static String key(String run, int step) {
        return run + "." + step;
    }

    void recover(List<OpenEach> steps, Instant now, Out out) {
        steps.forEach(one -> advance(open.get(key(one.run(), one.step())), now, out));
    }

    void open(String run, int step, String noun, JsonNode where, Instant now, Out out) {
        var state = new EachState(noun, where, null, false, 0, List.of(), 0, 0);
        var one = new OpenStep(run, step, state);
        open.put(key(run, step), one);
        out.event(new ShardEvent.EachMoved(run, step, state));
        advance(one, now, out);
    }

    void close(String run, int step, Out out) {
        if (open.remove(key(run, step)) != null) {
            out.event(new ShardEvent.EachMoved(run, step, null));
        }
    }

    /** The run was cancelled: no more pages are handed out, and those under way are cancelled too. */
    void cancel(String run, int step, @Nullable String by, Instant now, Out out) {
        var one = open.get(key(run, step));
        if (one == null) {
            return;
        }
        close(run, step, out);
        for (int page : one.state.inFlight()) {
            var shard = Ids.shard(EachPage.id(run, step, page), settings.shards());
            outbox.post(shard, new Envelope.PageCancelled(run, step, page, by), now, out);
        }
    }

    private void advance(@Nullable OpenStep one, Instant now, Out out) {
        if (one == null) {
            return;
        }
        var state = one.state;
        if (state.exhausted() && state.inFlight().isEmpty()) {
            var result = Json.object().put("completed", state.completed()).put("failed", state.failed());
            if (!state.failures().isEmpty()) {
                result.set("failures", Json.of(state.failures()));
            }

            out.event(new ShardEvent.Answered(one.run, one.step, new Done(result), now));
            close(one.run, one.step, out);
            runs.suspended().answered(one.run);
        } else if (!state.exhausted() && !one.reading && state.inFlight().size() < settings.pagesInFlight()) {
            one.reading = true;
            out.effect(new Effect.ReadPage(one.run, one.step, state, settings.pageSize()));
        }
    }

    /** The next ids have been read. */
    void read(ActiveRun parent, int step, List<String> ids, Instant now, Out out) {
        var one = open.get(key(parent.run().id(), step));
        if (one == null) {
            return;
        }
        one.reading = false;
        var before = one.state;
        var inFlight = new ArrayList<>(before.inFlight());
        if (!ids.isEmpty()) {
            inFlight.add(before.nextPage());
        }
        one.state = new EachState(
                before.noun(),
                before.where(),
                ids.isEmpty() ? before.after() : ids.getLast(),
                ids.size() < settings.pageSize(),
                before.nextPage() + (ids.isEmpty() ? 0 : 1),
                List.copyOf(inFlight),
                before.completed(),
                before.failed(),
                before.failures());
        if (!(one.state.exhausted() && inFlight.isEmpty())) {
            out.event(new ShardEvent.EachMoved(one.run, one.step, one.state));
        }
        if (!ids.isEmpty()) {
            var page = message(parent, step, before.nextPage(), ids, now);
            outbox.post(Ids.shard(page.id(), settings.shards()), new Envelope.Sent(page), now, out);
        }
        advance(open.get(key(one.run, one.step)), now, out);
    }

    private Message message(ActiveRun parent, int step, int page, List<String> ids, Instant now) {
        var run = parent.run();

        var began = parent.message().source().equals(Message.SCHEDULES)
                ? parent.message().time()
                : run.startedAt();
        var named = new EachPage(
                run.id(),
                run.shard(),
                step,
                page,
                run.rule(),
                RunTrace.root(parent.message()).withoutData(),
                null,
                began,
                null,
                run.row(),
                ids,
                new RunHost.Choice(run.release().inherited(), run.fingerprint()));
        var data = isSmall(parent) ? named.carrying(parent, null) : named;
        var id = EachPage.id(run.id(), step, page);
        return new Message(
                id,
                Message.RUNS,
                EachPage.TYPE,
                id,
                now,
                now,
                runs.passes().withKeys(Wire.tree(data), parent),
                Ids.hash(id),
                null,
                parent.message().depth() + 1,
                null);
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
        var one = open.get(key(done.run(), done.step()));
        if (one == null || !one.state.inFlight().contains(done.page())) {
            return;
        }
        var state = one.state;
        var inFlight =
                state.inFlight().stream().filter(page -> page != done.page()).toList();
        one.state = new EachState(
                state.noun(),
                state.where(),
                state.after(),
                state.exhausted(),
                state.nextPage(),
                inFlight,
                state.completed() + done.completed(),
                state.failed() + done.failed(),
                RowFailures.joined(state.failures(), done.failures()));
        if (!(state.exhausted() && inFlight.isEmpty())) {
            out.event(new ShardEvent.EachMoved(done.run(), done.step(), one.state));
        }
        advance(one, now, out);
    }
}

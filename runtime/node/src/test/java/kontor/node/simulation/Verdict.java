package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static kontor.node.simulation.Promise.NOBODY_STALLS_ON_ITS_ASKER;
import static kontor.node.simulation.Promise.NO_MESSAGE_IS_LOST;
import static kontor.node.simulation.Promise.NO_PERMIT_IS_LOST;
import static kontor.node.simulation.Promise.ORDER_HOLDS;
import static kontor.node.simulation.Promise.THE_STORE_VERIFIES;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Effect.Result;
import kontor.node.simulation.Outcomes.Work;
import kontor.node.simulation.Promise.Broken;
import kontor.sdk.spi.Code;

/** Finds the promises that a history has broken. */
final class Verdict {
    private final History history;
    private final Outcomes outcomes;
    private final List<Broken> found = new ArrayList<>();

    private Verdict(History history) {
        this.history = history;
        this.outcomes = new Outcomes(history);
    }

    static List<Broken> on(History history) throws IOException {
        var verdict = new Verdict(history);
        verdict.check();
        return verdict.found;
    }

    private void check() throws IOException {
        messages();
        outcomes.all().forEach(new RunVerdict(history, outcomes, found::add)::check);
        order();
        permits();
        stalls();
        transactions();
        new SubscriberVerdict(history, outcomes, found::add).check();
        await(history.site.store().verify(_ -> {})).forEach(problem -> found.add(THE_STORE_VERIFIES.broken(problem)));
        new Traces(history.site, found::add).check(outcomes.forgotten);
    }

    private void messages() {
        for (var submission : history.clients.submissions()) {
            var message = submission.message();
            var stored = await(history.site.store().message(message.source(), message.id()));
            if (submission.result() == null || submission.result() instanceof Result.Conflict || stored.isEmpty()) {
                var answer = submission.result() == null
                        ? "nothing"
                        : submission.result().getClass().getSimpleName();
                found.add(NO_MESSAGE_IS_LOST.broken(
                        message.id() + " " + message.type() + " was answered with " + answer));
            }
        }
        for (var logged : outcomes.messages) {
            var runs = logged.runs().stream().filter(run -> outcomes.ruleOf(run.rule()) >= 0);
            if (logged.message().data().has("tag") && runs.count() != 1) {
                found.add(NO_MESSAGE_IS_LOST.broken(logged.message().id() + " has the runs " + logged.runs()));
            }
        }
    }

    private void order() {
        var byTag = new HashMap<String, Work>();
        outcomes.all().forEach(work -> byTag.put(work.job().tag(), work));
        var last = new HashMap<List<Object>, Work>();
        // A call that is repeated with its idempotency key is no news to the partner.
        for (var taken : new LinkedHashSet<>(history.partners.taken())) {
            int colon = taken.effect().lastIndexOf(':');
            var work = byTag.get(taken.effect().substring(0, colon));
            var label = taken.effect().substring(colon + 1);
            if (work == null || !isOrdered(work, label)) {
                continue;
            }
            var before = last.put(List.of(work.rule(), label, turnOf(work)), work);
            if (before != null
                    && before.position() > work.position()
                    && !mayFollow(work, before)
                    && !mayBeReinstated(work, before)) {
                found.add(ORDER_HOLDS.broken("the partner took " + label + " of " + work + " after that of " + before));
            }
        }
    }

    // The messages of two subjects have no order that a client could know.
    private String turnOf(Work work) {
        return work.job().member()
                + (outcomes.scriptOf(work).options().takesTurnsByKey()
                        ? work.job().key()
                        : "");
    }

    // The runs of rows take no turns.
    private boolean isOrdered(Work work, String label) {
        var scripts = outcomes.scriptsOf(work.rule());
        var options = scripts.getFirst().options();
        return options.promisesOrder()
                && !label.contains("@")
                && scripts.stream()
                        .allMatch(script -> script.options().takesTurnsLike(options) && script.keepsOrderAt(label));
    }

    // An operator may retry what has failed. Only a debounced run that has never paused then gives way to a completed
    // newer one.
    private boolean mayFollow(Work older, Work newer) {
        var chronicle = history.chronicle;
        var givesWay = outcomes.scriptsOf(older.rule()).stream().allMatch(Release.Script::dropsStaleRetries)
                && newer.run().state() == RunState.COMPLETED
                && !chronicle.wasRevived(newer.run().id());
        return chronicle.wasRevived(outcomes.executor(older).run().id()) && !givesWay;
    }

    // A debounced run executes after all if its successor is erased. While the successor slept, later runs were free to
    // begin.
    private boolean mayBeReinstated(Work older, Work newer) {
        var script = outcomes.scriptOf(older);
        return script.options().collect() == Options.Collect.DEBOUNCE
                && script.options().turn() != Options.Turn.EXCLUSIVE
                && script.steps().stream().anyMatch(step -> step.kind().suspends())
                && outcomes.all().stream()
                        .filter(one -> one.rule() == older.rule() && one.endedWith(Code.PERSON_FORGOTTEN))
                        .anyMatch(one -> one.position() < newer.position()
                                && !one.steps().isEmpty());
    }

    private void transactions() {
        var onCards = committed(Records.stamps(history.site.store(), history.site.model()));
        var registered = committed(Records.entries(history.site.store()));
        if (!onCards.equals(registered)) {
            found.add(Promise.TRANSACTIONS_ARE_WHOLE.broken(
                    "the cards have " + onCards + ", the register has " + registered));
        }
    }

    private static List<String> committed(List<String> entries) {
        return entries.stream()
                .filter(entry -> entry.startsWith(Rules.COMMITTED))
                .sorted()
                .toList();
    }

    private void permits() {
        outcomes.runs.stream()
                .filter(run -> !run.state().ended())
                .forEach(run -> found.add(NO_PERMIT_IS_LOST.broken(run.id() + " of " + run.rule() + " is still "
                        + run.state().word() + ", " + run.error())));
        Records.shards(history.site.store())
                .flatMap(shard -> shard.flow().stream())
                .forEach(row -> found.add(NO_PERMIT_IS_LOST.broken("a shard still has " + row)));
    }

    // Where the store is late, a permit may be in use for that long.
    private void stalls() {
        history.chronicle.stalls().forEach((run, asker) -> {
            var shares = Stream.of(outcomes.ruleOf(asker), Release.ANSWERER)
                    .flatMap(rule -> outcomes.scriptsOf(rule).stream())
                    .allMatch(script -> script.options().limit() == Options.Limit.SHARED);
            if (shares && history.dice.isPunctual()) {
                found.add(NOBODY_STALLS_ON_ITS_ASKER.broken(
                        run + " stood at its gate while " + asker + " waited for it"));
            }
        });
    }
}

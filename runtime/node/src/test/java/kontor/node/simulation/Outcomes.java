package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import kontor.kernel.message.Message;
import kontor.kernel.personal.Persons;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The end of a history, as the store and the partner show it: each job with its run, and how often each effect has happened. */
final class Outcomes {
    final List<LoggedMessage> messages;
    final List<RunRecord> runs;
    final Set<String> forgotten;

    private final History history;
    private final Map<String, Work> byRun = new LinkedHashMap<>();
    private final Map<String, Integer> effects = new HashMap<>();

    /** A job, the position of its message, and its run by the rule of this number. */
    record Work(Job job, long position, int rule, RunRecord run, List<StepRecord> steps) {
        @Nullable
        String replacedBy(String how) {
            return run.result() == null ? null : run.result().path(how).textValue();
        }

        boolean endedWith(Code code) {
            return run.error() != null && code.is(run.error().code());
        }

        @Override
        public String toString() {
            return "%s of %s (%s, %s%s)"
                    .formatted(
                            job.tag(),
                            job.member(),
                            run.id(),
                            run.state().word(),
                            run.error() == null ? "" : " " + run.error().code());
        }
    }

    Outcomes(History history) {
        this.history = history;
        var store = history.site.store();
        var noun = Clients.noun(history.site.model());
        messages = Records.messages(store).stream()
                .sorted(Comparator.comparingLong(LoggedMessage::position))
                .toList();
        runs = Records.runs(store);
        forgotten = History.MEMBERS.stream()
                .filter(member -> await(store.isForgotten(Persons.of(noun, member))))
                .collect(Collectors.toSet());
        messages.forEach(this::read);
        history.partners.taken().stream().distinct().forEach(taken -> count(taken.effect()));
        Records.entries(store).forEach(this::count);
        Records.stamps(store, history.site.model()).forEach(this::count);
    }

    private void read(LoggedMessage logged) {
        var message = logged.message();
        var job = Job.of(message.data());
        if (message.source().equals(Message.RUNS)) {
            var sent = message.type().equals("Email.send")
                    ? message.data().path("subject")
                    : message.data().path("tag");
            count(sentBy(sent));
        }
        for (var brief : logged.runs()) {
            var found = await(history.site.store().run(brief.id())).orElseThrow();
            int rule = ruleOf(brief.rule());
            if (rule >= 0 && found.run().row() == null) {
                byRun.put(brief.id(), new Work(job, logged.position(), rule, found.run(), found.steps()));
            }
        }
    }

    private static String sentBy(JsonNode tag) {
        return tag.asText("").replaceFirst(">[^>:]*$", "");
    }

    private void count(String effect) {
        effects.merge(effect, 1, Integer::sum);
    }

    /** Returns the number of a drawn rule by any of its names, or -1 for a built-in one. */
    int ruleOf(String name) {
        return Release.NAMES.indexOf(history.site.model().firstNameOf(name).replace(Club.BUSINESS + ".", ""));
    }

    /** The jobs, in the order of their messages. */
    List<Work> all() {
        return new ArrayList<>(byRun.values());
    }

    Work of(String run) {
        return Objects.requireNonNull(byRun.get(run), run);
    }

    /** Returns the run that executes for a job: that of its batch, or its own. */
    Work executor(Work work) {
        var leader = work.replacedBy("batchedInto");
        return leader == null ? work : of(leader);
    }

    /** Returns the jobs that a run executes for. */
    List<Work> batchOf(Work executor) {
        return byRun.values().stream()
                .filter(work -> executor(work).equals(executor))
                .toList();
    }

    /** Returns the newest of the runs that have superseded one another since this one. */
    Work successor(Work work) {
        var next = work.replacedBy("supersededBy");
        return next == null ? work : successor(of(next));
    }

    /** Returns a job and those that have been in a batch with it, also if they have left it. */
    List<Work> everWith(Work work) {
        var members = BatchSteps.membersOf(executor(work).steps());
        return members.isEmpty()
                ? List.of(work)
                : members.stream().map(member -> of(member.run())).toList();
    }

    /** Returns the steps of all runs that may have executed for a job. */
    List<StepRecord> stepsFor(Work work) {
        return everWith(work).stream().flatMap(one -> one.steps().stream()).toList();
    }

    int times(Work work, String label) {
        return effects.getOrDefault(Rules.effect(work.job().tag(), label), 0);
    }

    int timesUndone(Work work, String label) {
        return effects.getOrDefault(Rules.UNDONE + Rules.effect(work.job().tag(), label), 0);
    }

    /** Whether the run of a member's row was cancelled or has ended with its person, which its parent does not count as a failure. */
    boolean isRowExcused(Work parent, String member) {
        return forgotten.contains(member)
                || runs.stream()
                        .filter(run -> member.equals(run.row())
                                && run.message().startsWith(parent.run().id()))
                        .anyMatch(run -> run.state() == RunState.CANCELLED);
    }

    boolean isForgotten(Work work) {
        return forgotten.contains(work.run().subject());
    }

    /** Returns a job's rule in each release that was deployed. */
    List<Release.Script> scriptsOf(int rule) {
        return history.played.stream().map(release -> release.rules().get(rule)).toList();
    }

    /** Returns the rule that a run has ended with. */
    Release.Script scriptOf(Work work) {
        return history.releases.stream()
                .filter(release -> release.id().equals(work.run().release().id()))
                .findFirst()
                .orElseThrow()
                .rules()
                .get(work.rule());
    }
}

package kontor.node.whatif;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Past;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.shard.EachPage;
import org.jspecify.annotations.Nullable;

/**
 * The messages and runs of a period, as production has recorded them. A run is found by its cause: its parent's run and step, or its message from
 * outside. Each is taken once, so those that are left at the end have not happened in the copy.
 */
final class Recording implements AutoCloseable {
    private static final char APART = '\0';

    private final Model model;
    private final Instant until;
    private final Spool spool = new Spool();
    private final NavigableMap<String, Long> runs = new TreeMap<>();
    private final List<Cue> cues = new ArrayList<>();
    private final Map<String, Set<String>> written = new HashMap<>();
    private final Set<String> listeners = new HashSet<>();
    private final Set<String> releases = new HashSet<>();
    private final Map<String, Outcome> settings = new HashMap<>();
    private Instant first;
    private Instant last = Instant.MIN;

    /** A message that the copy does not make by itself. */
    record Cue(Instant at, long position, long place) {}

    Recording(Model model, Instant until) {
        this.model = model;
        this.until = until;
        this.first = until;
    }

    /**
     * Reads the period.
     *
     * @param isEarlier whether a step, by run and index, was taken before the period
     */
    void read(Past past, Instant since, BiPredicate<String, Integer> isEarlier, Consumer<String> progress) {
        var count = new long[1];
        Inventory.paged(cursor -> past.log(null, since, cursor)).forEach(entry -> {
            if (entry.message().accepted().isBefore(until)) {
                add(entry, isEarlier);
            }
            progress.accept("reading messages: " + ++count[0]);
        });
        cues.sort(Comparator.comparing(Cue::at).thenComparingLong(Cue::position));
    }

    private void add(Past.Entry entry, BiPredicate<String, Integer> isEarlier) {
        var message = model.translate(entry.message());
        first = message.accepted().isBefore(first) ? message.accepted() : first;
        saw(message.accepted());
        var isPage = message.type().equals(EachPage.TYPE);
        var own = entry.runs().stream()
                .filter(one -> !Rules.isUpkeep(one.run().rule()))
                .toList();
        for (var one : own) {
            var run = noted(new OpenRun(one.run(), isPage ? message.withoutData() : message, one.steps()));
            runs.put(key(cause(message), message, one.run()), spool.add(run));
        }
        var parent = Rules.parent(message);
        if (!isPage && (parent == null || isEarlier.test(parent, Rules.step(message)))) {
            cues.add(new Cue(message.accepted(), entry.position(), spool.add(message)));
        }
    }

    /** Takes note of a run, and returns it as it was at the end of the period, in the names of the edited code. */
    OpenRun noted(OpenRun recorded) {
        var whole = recorded.inNamesOf(model);
        var run = whole.run();
        listeners.add(whole.message().type() + APART + model.firstNameOf(run.rule()));
        releases.add(run.release().id());
        whole.steps().stream()
                .map(Step::of)
                .flatMap(step -> step.written().stream())
                .forEach(row -> written.computeIfAbsent(row.noun(), _ -> new HashSet<>())
                        .add(row.id()));
        var steps = whole.steps().stream()
                .filter(step -> step.startedAt().isBefore(until) && !StepKind.DISCARDED.is(step))
                .toList();
        steps.forEach(step -> saw(step.endedAt() == null ? step.startedAt() : step.endedAt()));
        steps.stream()
                .filter(step -> StepKind.SETTING.is(step) && step.outcome() != null)
                .forEach(step -> settings.putIfAbsent(step.target(), step.outcome()));
        var endsLater = run.endedAt() != null && !run.endedAt().isBefore(until);
        return new OpenRun(endsLater ? run.in(RunState.RUNNING) : run, whole.message(), steps);
    }

    private void saw(Instant time) {
        last = time.isAfter(last) && time.isBefore(until) ? time : last;
    }

    /** Returns the beginning of the keys of the runs that a step has caused. */
    static String cause(String run, int step) {
        return run + APART + step + APART;
    }

    /** Returns the beginning of the keys of a message's runs, as it is in production. */
    static String cause(Message message) {
        var parent = Rules.parent(message);
        return parent == null ? APART + message.identity() + APART : cause(parent, Rules.step(message));
    }

    private String key(String cause, Message message, RunRecord run) {
        return key(cause, message) + (run.row() == null ? model.firstNameOf(run.rule()) : run.row());
    }

    // One transaction causes messages of the same type about several entities.
    private static String key(String cause, Message message) {
        return cause + message.type() + APART + (message.source().equals(Message.DB) ? message.subject() + APART : "");
    }

    /** Takes the recorded run that corresponds to one of the copy; null if there is none. */
    @Nullable
    OpenRun take(String cause, Message message, RunRecord run) {
        var place = runs.remove(key(cause, message, run));
        return place == null ? null : spool.get(place, OpenRun.class);
    }

    /** Takes the runs that are left of a message. */
    List<OpenRun> takeAll(String cause, Message message) {
        return takeAll(key(cause, message));
    }

    /** Takes the runs that are left of a cause. */
    List<OpenRun> takeAll(String cause) {
        var found = runs.subMap(cause, cause + Character.MAX_VALUE);
        var taken = found.values().stream()
                .map(place -> spool.get(place, OpenRun.class))
                .toList();
        found.clear();
        return taken;
    }

    /** Takes any run that is left, those of messages from outside first; null if there is none. */
    @Nullable
    OpenRun takeNext() {
        var next = runs.pollFirstEntry();
        return next == null ? null : spool.get(next.getValue(), OpenRun.class);
    }

    /** The messages to play, in order. */
    List<Cue> cues() {
        return cues;
    }

    Message message(Cue cue) {
        return spool.get(cue.place(), Message.class);
    }

    /** Returns the ids of a noun's entities that runs of the period have written. */
    Collection<String> written(String noun) {
        return written.getOrDefault(noun, Set.of());
    }

    /** Returns the newest value of a setting; null if no run has read it. */
    @Nullable
    Outcome setting(String name) {
        return settings.get(name);
    }

    /** Whether a message of a type has started a rule. */
    boolean hasStarted(String type, String rule) {
        return listeners.contains(type + APART + model.firstNameOf(rule));
    }

    /** Whether all runs have followed one release. */
    boolean isAllOf(String release) {
        return releases.stream().allMatch(release::equals);
    }

    /** The time of the first message, or the end of the period if there is none. */
    Instant first() {
        return first;
    }

    /** The time of the last message or step. */
    Instant last() {
        return last;
    }

    @Override
    public void close() {
        spool.close();
    }
}

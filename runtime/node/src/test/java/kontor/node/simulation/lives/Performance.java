package kontor.node.simulation.lives;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.node.release.Candidate;
import kontor.node.simulation.lives.Program.Place;
import kontor.testkit.memory.MemoryStore;
import org.jspecify.annotations.Nullable;

/** Plays a plot once, and keeps what has become of each run. A run is known by its loan's id, with {@link #DUE} for a delayed message. */
final class Performance {
    static final String DUE = "/due";

    private final Plot plot;
    private final Partner partner = new Partner(this::scores);
    private final Map<String, Life> lives = new HashMap<>();
    private final Map<String, RunRecord> runs = new HashMap<>();
    private final Map<String, Fate> fates = new HashMap<>();
    private final List<String> checks = new ArrayList<>();
    private final Set<String> unsentAtCheck = new HashSet<>();
    private final Moves moves = new Moves();
    private final Office office;
    private List<RunRecord> mayMove = List.of();
    private int release;
    private long pruned;

    /**
     * What a run has done.
     *
     * @param letter the text that it has written
     * @param row the last values of its loan, by the numbers of their fields
     * @param stop why it did not complete; its effects are those until then
     */
    record Fate(
            List<String> effects,
            String letter,
            Map<Integer, String> row,
            @Nullable Stop stop) {}

    /** A run is blocked or has failed. {@code checks} has the lines about its product from the deployments before that. */
    record Stop(RunState state, String error, List<String> checks) {}

    private Performance(Plot plot, int release, Model model, Store store) {
        this.plot = plot;
        this.release = release;
        this.office = new Office(store, model, partner.asOutside());
        plot.lives().forEach(life -> lives.put(life.id(), life));
    }

    /** Deploys each release on its day to an embedded store, whatever its check says. Without a retention, nothing is pruned. */
    static Performance ofAll(Plot plot, List<Candidate> releases, @Nullable Duration retention, Path folder)
            throws IOException {
        try (var data = new DataFolder(folder, releases.getFirst())) {
            var performance = new Performance(plot, 0, data.deployments().live().get(), data.store());
            return performance.play(plot.lives(), day -> {
                if (retention != null) {
                    performance.pruned += performance.office.prune(retention);
                }
                if (day.release() > performance.release) {
                    performance.deploy(data, releases.get(day.release()));
                }
            });
        }
    }

    /** Runs one release from the first day to the last, in memory, for the lives that could follow it. */
    static Performance ofOne(Plot plot, int release, Model model) {
        var lives = plot.lives().stream()
                .filter(life -> life.firstRelease() <= release)
                .toList();
        return new Performance(plot, release, model, new MemoryStore(model, Office.SHAPE.shards()))
                .play(lives, _ -> {});
    }

    private Performance play(List<Life> played, Consumer<Plot.Day> maintenance) {
        for (var day : plot.days()) {
            // Each day begins a minute later than the last, so that no timer coincides with an input.
            office.node()
                    .advanceTo(Office.START.plus(Duration.ofDays(day.number())
                            .plusMinutes(plot.days().indexOf(day))));
            operate(day);
            maintenance.accept(day);
            office.node().advance(Duration.ofSeconds(1));
            for (var life : played) {
                life.inputs().stream()
                        .filter(input -> input.day().equals(day))
                        .forEach(input -> office.send(life, input, program(life)));
            }
        }
        countMoves();
        played.forEach(this::conclude);
        return this;
    }

    private void operate(Plot.Day day) {
        observe();
        if (day.retries() && runs.values().stream().anyMatch(Performance::awaitsRetry)) {
            runs.values().stream()
                    .filter(Performance::awaitsRetry)
                    .forEach(run -> office.node().operate(run.id(), Operation.RETRY));
            office.node().awaitIdle();
            observe();
        }
        if (day.restarts()) {
            office.node().crash();
            office.node().awaitIdle();
        }
    }

    private void deploy(DataFolder data, Candidate next) {
        countMoves();
        mayMove = runs.values().stream()
                .filter(run -> !run.state().ended() && !fates.containsKey(nameOf(run)))
                .filter(run -> run.release().id().equals(office.model().release()))
                .toList();
        release++;
        checks.addAll(data.deploy(next).lines());
        office.restart(data.deployments());
        plot.lives().stream()
                .filter(life -> life.firstRelease() < release
                        && !partner.effects(life.id()).contains("sent"))
                .filter(life -> !program(life)
                        .fields()
                        .equals(life.product().programs().get(release - 1).fields()))
                .forEach(life -> unsentAtCheck.add(life.id() + DUE));
    }

    /** Counts the runs that have woken since the last deployment, and followed the release just before it. */
    private void countMoves() {
        for (var before : mayMove) {
            var now = Objects.requireNonNull(runs.get(nameOf(before))).release();
            boolean moved = now.id().equals(office.model().release());
            if (moved || now.stays() != null) {
                moves.count(life(before.subject()).product().edits().get(release), moved ? null : now.stays());
            }
        }
    }

    private void observe() {
        for (var run : office.runs()) {
            if (run.rule().startsWith("Lender.") && run.row() == null && lives.containsKey(run.subject())) {
                runs.put(nameOf(run), run);
                if (run.state() == RunState.BLOCKED
                        || (run.state().ended() && run.state() != RunState.COMPLETED && !awaitsRetry(run))) {
                    noteStop(run);
                }
            }
        }
    }

    // A run that a later release frees is late, so that only its effects until the first stop can be compared.
    private void noteStop(RunRecord run) {
        var error = run.error() == null
                ? ""
                : run.error().code() + " " + run.error().detail();
        var stop = new Stop(run.state(), error, checks(life(run.subject())));
        fates.putIfAbsent(nameOf(run), new Fate(partner.effects(nameOf(run)), "", Map.of(), stop));
    }

    private void conclude(Life life) {
        Stream.of(life.id(), life.id() + DUE)
                .flatMap(name -> Stream.ofNullable(runs.get(name)))
                .filter(run -> run.state() != RunState.COMPLETED)
                .forEach(this::noteStop);
        var row = new TreeMap<Integer, String>();
        if (life.product().place() == Place.ROW) {
            var stored = office.row(life.product().noun(), life.id());
            program(life).fields().forEach(field -> row.put(field.number(), field.valueIn(stored)));
        }
        fates.computeIfAbsent(
                life.id(),
                id -> new Fate(
                        partner.effects(id),
                        office.row("Letter", id).path("text").asText(),
                        row,
                        null));
        fates.computeIfAbsent(life.id() + DUE, id -> new Fate(partner.effects(id), "", Map.of(), null));
    }

    private static String nameOf(RunRecord run) {
        return run.subject() + (run.rule().endsWith(".due") ? DUE : "");
    }

    private static boolean awaitsRetry(RunRecord run) {
        return run.state() == RunState.FAILED
                && run.error() != null
                && run.error().detail().contains(Partner.OUTAGE);
    }

    private boolean scores(String loan) {
        return Duration.between(Office.START, office.node().now()).toDays()
                >= life(loan).scoredFrom();
    }

    private Life life(String id) {
        return Objects.requireNonNull(lives.get(id));
    }

    private Program program(Life life) {
        return life.product().programs().get(release);
    }

    Fate fate(String run) {
        return Objects.requireNonNull(fates.get(run));
    }

    /** Returns what the checks have said about a life's product. */
    List<String> checks(Life life) {
        return checks.stream()
                .filter(line -> line.contains(life.product().noun()))
                .toList();
    }

    /** Whether a run's delayed message was sent only after a check of changes to its record. */
    boolean wasUnsentAtCheck(String run) {
        return unsentAtCheck.contains(run);
    }

    Moves moves() {
        return moves;
    }

    long pruned() {
        return pruned;
    }
}

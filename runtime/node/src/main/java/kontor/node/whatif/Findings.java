package kontor.node.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.run.DelayedSend;
import kontor.kernel.run.StepKind;
import kontor.kernel.shard.EachPage;
import kontor.node.whatif.BacktestReport.Difference;
import kontor.node.whatif.BacktestReport.Example;
import kontor.node.whatif.BacktestReport.Kind;
import kontor.node.whatif.BacktestReport.NotReproduced;
import org.jspecify.annotations.Nullable;

/** Collects the results of a backtest, and knows which entities and messages the edit has reached. */
final class Findings {
    private static final int EXAMPLES = 50;

    private final Map<Row, Reach> reached = new TreeMap<>();
    private final Set<String> nouns = new HashSet<>();
    private final Set<String> types = new HashSet<>();
    private final Set<String> sent = new HashSet<>();
    private final Map<Row, Reason> doubtful = new HashMap<>();
    private final Set<Row> madeUp = new HashSet<>();
    private final Set<String> erased = new HashSet<>();
    private final Map<String, Group> groups = new TreeMap<>();
    private final Map<LocalDate, Long> days = new TreeMap<>();
    private final Map<String, NotReproduced> notReproduced = new TreeMap<>();
    private final Set<String> rewritten = new HashSet<>();
    private final Set<String> notCompared = new TreeSet<>();
    private final Map<String, Instant> pending = new HashMap<>();
    long assumed;
    final Gaps gaps = new Gaps();

    /** The nouns and the types of messages whose contents or answers may rest on an assumed answer. */
    private final Set<String> guessed = new HashSet<>();

    /** The rule that has first written an entity differently, when, and whether it may have created it. */
    record Reach(String rule, Instant at, boolean creates) {}

    private static final class Group {
        final String rule;
        final Kind kind;
        final List<Example> examples = new ArrayList<>();
        long added;
        long removed;
        long changed;

        Group(String rule, Kind kind) {
            this.rule = rule;
            this.kind = kind;
        }
    }

    /** Notes that a step is added, removed or changed because of the edit. */
    void differs(String rule, Instant at, @Nullable Step was, @Nullable Step wouldBe, boolean isGuess) {
        var step = wouldBe == null ? Objects.requireNonNull(was) : wouldBe;
        // A changed transaction may write other entities than it did.
        Stream.of(was, wouldBe)
                .filter(Objects::nonNull)
                .flatMap(one -> one.written().stream())
                .forEach(row -> {
                    if (isGuess) {
                        guessed(row);
                    }
                    reached.putIfAbsent(
                            row,
                            new Reach(
                                    rule,
                                    at,
                                    was == null && (step.kind() == StepKind.CREATE || step.kind() == StepKind.UPSERT)));
                    nouns.add(row.noun());
                });
        Stream.of(was, wouldBe).filter(Objects::nonNull).forEach(one -> notePending(rule, one));
        if (step.sends()) {
            sent.add(step.target());
            if (isGuess) {
                guessed.add(step.target());
            }
        } else if (step.isMail() || step.isCall()) {
            add(rule, step.isMail() ? Kind.MAIL : Kind.CALL, at, new Example(step.title(), shown(was), shown(wouldBe)));
        }
    }

    private void notePending(String rule, Step step) {
        var request = step.request();
        boolean isDelayed =
                step.kind() == StepKind.SEND && DelayedSend.of(request).isPresent();
        var due = request.path(isDelayed ? "at" : "until").asText();
        if ((isDelayed || step.waits()) && due.matches("\\d{4}-.*T.*Z")) {
            pending.merge(
                    rule + ": a changed " + step.title() + ", which is due after the period",
                    Instant.parse(due),
                    BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
    }

    private static @Nullable JsonNode shown(@Nullable Step step) {
        return step == null ? null : step.kind().isOwnCode() ? Json.object() : step.request();
    }

    void add(String rule, Kind kind, Instant at, Example example) {
        var group = groups.computeIfAbsent(rule + " " + kind, _ -> new Group(rule, kind));
        if (example.was() == null) {
            group.added++;
        } else if (example.wouldBe() == null) {
            group.removed++;
        } else {
            group.changed++;
        }
        if (group.examples.size() < EXAMPLES) {
            group.examples.add(example);
        }
        days.merge(Forecast.day(at), 1L, Long::sum);
    }

    /** Notes that the messages of a type, or the answers to them, may differ. */
    void reach(String type) {
        types.add(type);
    }

    boolean hasReachedType(String type) {
        return types.contains(type) || hasReachedMessages(type);
    }

    /** Whether the messages of a type may differ, and not only their runs. */
    boolean hasReachedMessages(String type) {
        int dot = type.indexOf('.');
        return sent.contains(type) || (dot > 0 && nouns.contains(type.substring(0, dot)));
    }

    /** Whether the edit has reached an entity or the rows that a step reads or writes. */
    boolean hasReached(Step step) {
        return step.entities().stream().anyMatch(reached::containsKey)
                || (step.readsRows() && nouns.contains(step.target()));
    }

    Map<Row, Reach> reached() {
        return reached;
    }

    /** Notes that a step has happened on one side only, and not because of the edit. */
    void doubt(Step step, Reason reason) {
        step.written().forEach(row -> doubtful.putIfAbsent(row, reason));
    }

    /** Notes a recorded run whose transactions no longer name their entities. */
    void erased(String run) {
        erased.add(run);
    }

    /** The runs whose writes only the histories of the entities still show. */
    Set<String> erased() {
        return erased;
    }

    /** Returns the reason why an entity of the copy cannot be trusted; null if it can. */
    @Nullable
    Reason doubtAbout(Row row) {
        return doubtful.get(row);
    }

    /** Notes that the answers to messages of a type may rest on an assumed answer. */
    void guessed(String type) {
        guessed.add(type);
    }

    /** Notes that an entity may rest on an assumed answer, even if it is written as in production. */
    void guessed(Row row) {
        madeUp.add(row);
        guessed.add(row.noun());
    }

    /** Whether the outcome of a step in the copy may rest on an answer that another run has assumed. */
    boolean mayGetGuess(Step step) {
        var entities = step.entities();
        if (!entities.isEmpty()) {
            return entities.stream().anyMatch(madeUp::contains);
        }
        return guessed.contains(step.startsRows() && !step.readsRows() ? EachPage.TYPE : step.target());
    }

    boolean isMadeUp(Row row) {
        return madeUp.contains(row);
    }

    void notReproduced(String rule, Reason reason, String example) {
        notReproduced.merge(
                rule + " " + reason,
                new NotReproduced(rule, reason.word, reason.explanation, 1, example),
                (first, _) -> new NotReproduced(
                        rule, first.reason(), first.explanation(), first.count() + 1, first.example()));
    }

    /** Notes that a rule has other code than one of its recorded runs had. */
    void rewritten(String rule) {
        rewritten.add(rule);
    }

    /** Notes something that may differ and is not compared, such as the body of a step. */
    void skipped(String rule, String what) {
        notCompared.add(rule + ": " + what);
    }

    /** Returns the places where the edit may have an effect that the backtest cannot see. */
    Set<String> notCompared(Instant until) {
        var edited = new HashSet<>(rewritten);
        reached.values().forEach(reach -> edited.add(reach.rule()));
        var all = new TreeSet<>(notCompared);
        pending.entrySet().stream().filter(one -> one.getValue().isAfter(until)).forEach(one -> all.add(one.getKey()));
        notReproduced.values().stream()
                .filter(one -> edited.contains(one.rule()) || !Reason.OF_PRODUCTION.contains(one.reason()))
                .forEach(one ->
                        all.add(one.rule() + ": " + one.count() + " of its runs and rows (" + one.reason() + ")"));
        return all;
    }

    List<NotReproduced> notReproduced() {
        return List.copyOf(notReproduced.values());
    }

    List<Difference> differences() {
        return groups.values().stream()
                .map(one -> new Difference(
                        one.rule,
                        one.kind,
                        one.added + one.removed + one.changed,
                        one.added,
                        one.removed,
                        one.changed,
                        one.examples))
                .toList();
    }

    List<BacktestReport.Day> days(Instant since, Instant until) {
        return Forecast.day(since)
                .datesUntil(Forecast.day(until).plusDays(1))
                .map(day -> new BacktestReport.Day(day.toString(), days.getOrDefault(day, 0L)))
                .toList();
    }
}

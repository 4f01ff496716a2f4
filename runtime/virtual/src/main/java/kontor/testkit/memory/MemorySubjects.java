package kontor.testkit.memory;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.backend.SubjectIndex;
import kontor.kernel.backend.SubjectRows;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/** Reads the index of subjects in memory. Only messages are indexed. */
record MemorySubjects(MemoryTables tables, Function<MessageLog.Row, LoggedMessage> logged)
        implements SubjectRows<RuntimeException>, SubjectIndex<RuntimeException> {
    @Override
    public CompletionStage<Void> walk(Walk<RuntimeException> walk) {
        return tables.done(() -> walk.in(this));
    }

    @Override
    public <T> CompletionStage<T> search(Search<T, RuntimeException> search) {
        return tables.now(() -> search.in(this));
    }

    @Override
    public List<Long> keys(long from, long to) {
        return List.copyOf(tables.messages.byKey.subMap(from, to).keySet());
    }

    @Override
    public List<String> holders(String type) {
        return List.copyOf(tables.messages.byHolders(type).keySet());
    }

    @Override
    public List<Long> positions(Selection selection, Scan scan, int limit) {
        var log = tables.messages;
        var none = Collections.<Long>emptyNavigableSet();
        return Stream.of(
                        selection.keys().stream().map(key -> log.byKey.getOrDefault(key, none)),
                        selection.ids().stream().map(id -> log.byOwnSubject.getOrDefault(id, none)),
                        selection.holders().stream()
                                .map(one -> log.byHolders(Objects.requireNonNull(scan.type()))
                                        .getOrDefault(one, none)))
                .flatMap(lists -> lists)
                .map(all -> (scan.newestFirst() ? all.descendingSet() : all).tailSet(scan.from(), false))
                .flatMap(rest -> rest.stream().limit(limit))
                .toList();
    }

    @Override
    public long floor(Scan scan) {
        return 0;
    }

    @Override
    public List<LoggedMessage> messages(List<Long> positions, Scan scan) {
        return at(positions).filter(row -> row.isIn(scan)).map(logged).toList();
    }

    private Stream<MessageLog.Row> at(List<Long> positions) {
        return positions.stream().map(position -> Objects.requireNonNull(tables.messages.at(position)));
    }

    @Override
    public List<RunPlace> runsOfMessages(List<Long> positions, @Nullable RunState state, @Nullable String rule) {
        return places(at(positions), null, state, rule).toList();
    }

    @Override
    public List<RunPlace> runsOfRow(
            String row, long before, @Nullable RunState state, @Nullable String rule, int limit) {
        return places(tables.messages.before(before), row, state, rule).toList();
    }

    @Override
    public List<RunPlace> anyRuns(@Nullable RunState state, @Nullable String rule, int limit) {
        return places(tables.messages.after(0), null, state, rule).limit(limit).toList();
    }

    private Stream<RunPlace> places(
            Stream<MessageLog.Row> messages, @Nullable String row, @Nullable RunState state, @Nullable String rule) {
        return messages.flatMap(message -> message.runs.stream()
                .flatMap(id -> Stream.ofNullable(tables.runs.get(id)))
                .filter(one -> (row == null || row.equals(one.run.row()))
                        && (state == null || one.run.state() == state)
                        && (rule == null || one.run.rule().equals(rule)))
                .map(one -> new RunPlace(message.position, one.position)));
    }

    @Override
    public Map<Long, RunRecord> runs(List<Long> positions) {
        var wanted = Set.copyOf(positions);
        return tables.runs.all().stream()
                .filter(row -> wanted.contains(row.position))
                .collect(Collectors.toMap(row -> row.position, row -> row.run));
    }
}

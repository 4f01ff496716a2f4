package kontor.kernel.backend;

import static kontor.kernel.backend.Parallel.catching;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kontor.kernel.backend.ListRows.Mark;
import kontor.kernel.backend.ListRows.MessageScan;
import kontor.kernel.message.Message;
import kontor.kernel.message.Sought;
import kontor.kernel.message.SubjectKeys;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.Counted;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.port.Store.Tick;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/** The lists of a store, made of a backend's scans. {@link kontor.kernel.port.Store} says what each returns. */
public final class Lists {
    private static final int ARRIVALS_PAGE = 500;
    private static final int STORED_ROWS_PAGE = 1_000;

    private final ListRows port;

    public Lists(ListRows port) {
        this.port = port;
    }

    // --- pages

    CompletionStage<Page<LoggedMessage>> messages(
            @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        return page(
                new Paging<Long, LoggedMessage>(PageItems.ofMessages(limit), limit + 1L),
                page -> port.messages(new MessageScan(type, since, mark(cursor).position(), true, true), page),
                position -> cursor(new Mark(position, 0)));
    }

    public CompletionStage<List<LoggedMessage>> messagesAfter(long position, int limit) {
        var items = PageItems.ofMessages(limit);
        return port.messages(new MessageScan(null, null, position, false, true), new Paging<>(items, limit))
                .thenApply(_ -> items.items());
    }

    CompletionStage<List<LoggedMessage>> followLog(long position, int limit) {
        var items = PageItems.ofMessages(limit);
        return port.follow(new MessageScan(null, null, position, false, true), new Paging<>(items, limit))
                .thenApply(_ -> items.items());
    }

    CompletionStage<Page<RunRecord>> runs(
            @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        return page(
                new Paging<Mark, RunRecord>(PageItems.ofRuns(limit), limit + 1L),
                page -> port.runs(state, rule, mark(cursor), page),
                this::cursor);
    }

    <X extends Exception> CompletionStage<Page<LoggedMessage>> messagesAbout(
            SubjectIndex<X> index,
            String subject,
            @Nullable String type,
            @Nullable Instant since,
            int limit,
            @Nullable String cursor) {
        return page(
                new Paging<Long, LoggedMessage>(PageItems.ofMessages(limit), limit + 1L),
                page -> {
                    var scan = new MessageScan(type, since, mark(cursor).position(), true, true);
                    return index.walk(rows -> new SubjectSearch<>(rows).messages(subject, scan, page));
                },
                position -> cursor(new Mark(position, 0)));
    }

    <X extends Exception> CompletionStage<Page<RunRecord>> runsAbout(
            SubjectIndex<X> index,
            String subject,
            @Nullable RunState state,
            @Nullable String rule,
            int limit,
            @Nullable String cursor) {
        return page(
                new Paging<Mark, RunRecord>(PageItems.ofRuns(limit), limit + 1L),
                page -> {
                    var before = Cursors.mark(cursor, true);
                    return index.walk(rows -> new SubjectSearch<>(rows).runs(subject, state, rule, before, page));
                },
                mark -> Cursors.of(mark, true));
    }

    CompletionStage<Page<EntityRow>> rows(
            String noun, Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        return page(
                new Paging<Place, EntityRow>(PageItems.ofRows(limit), limit + 1L),
                page -> port.rows(noun, where, sort, cursor == null ? null : Cursors.place(cursor, sort.size()), page),
                Cursors::of);
    }

    // The cursor is the last row's id.
    CompletionStage<Page<JsonNode>> storedRows(String noun, @Nullable String cursor) {
        return page(
                new Paging<String, JsonNode>(new PageItems<>(STORED_ROWS_PAGE, Sizes::of), STORED_ROWS_PAGE + 1),
                page -> port.storedRows(noun, cursor, page),
                id -> id);
    }

    private static <P, T> CompletionStage<Page<T>> page(
            Paging<P, T> page, Function<Paging<P, T>, CompletionStage<Void>> scan, Function<P, String> cursor) {
        return catching(() -> scan.apply(page).thenApply(_ -> page.page(cursor)));
    }

    private Mark mark(@Nullable String cursor) {
        return Cursors.mark(cursor, port.sharesPositions());
    }

    private String cursor(Mark mark) {
        return Cursors.of(mark, port.sharesPositions());
    }

    // --- messages that waits look for

    CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit) {
        var wanted = equals.entrySet().stream()
                .map(entry -> Map.entry(entry.getKey(), Json.parseOwn(entry.getValue())))
                .toList();
        Predicate<Message> matches = message -> wanted.stream()
                .allMatch(entry -> Matching.equal(null, Matching.at(message.data(), entry.getKey()), entry.getValue()));
        var values = new HashMap<String, Set<String>>();
        for (var entry : wanted) {
            if (SubjectKeys.asSubject(entry.getValue()) instanceof String subject) {
                values.put(entry.getKey(), Set.of(subject));
            }
        }
        return first(type, since, 0, new Sought(values, true), matches, limit).thenApply(Lists::messagesOf);
    }

    CompletionStage<Page<Message>> arrivedSince(String type, Instant since, @Nullable String cursor) {
        return arrivedSince(type, since, cursor, new Sought(Map.of(), true));
    }

    CompletionStage<Page<Message>> arrivedSince(String type, Instant since, @Nullable String cursor, Sought sought) {
        return catching(() -> first(
                        type, since, cursor == null ? 0 : mark(cursor).position(), sought, _ -> true, ARRIVALS_PAGE))
                .thenApply(found -> new Page<>(
                        messagesOf(found),
                        found.size() < ARRIVALS_PAGE
                                ? null
                                : cursor(new Mark(found.getLast().position(), 0))));
    }

    private CompletionStage<List<LoggedMessage>> first(
            String type, Instant since, long after, Sought sought, Predicate<Message> matches, int limit) {
        var scan = new MessageScan(type, since, after, false, false);
        var index = port.subjects();
        if (index != null && !sought.values().isEmpty()) {
            return search(index, sought, scan, () -> new FirstMatches(matches, limit));
        }
        var first = new FirstMatches(matches, limit);
        return (sought.withStrays() ? port.messages(scan, first) : CompletableFuture.allOf())
                .thenApply(_ -> first.found);
    }

    private static <X extends Exception> CompletionStage<List<LoggedMessage>> search(
            SubjectIndex<X> index, Sought sought, MessageScan scan, Supplier<FirstMatches> sinks) {
        return index.search(rows -> {
            var first = sinks.get();
            new SubjectSearch<>(rows).arrivals(sought, scan, first);
            return first.found;
        });
    }

    private static final class FirstMatches implements Sink<Long, LoggedMessage> {
        final List<LoggedMessage> found = new ArrayList<>();
        private final Predicate<Message> matches;
        private final int limit;

        FirstMatches(Predicate<Message> matches, int limit) {
            this.matches = matches;
            this.limit = limit;
        }

        @Override
        public boolean add(Long position, LoggedMessage logged) {
            if (found.size() < limit && matches.test(logged.message())) {
                found.add(logged);
            }
            return found.size() < limit;
        }
    }

    private static List<Message> messagesOf(List<LoggedMessage> found) {
        return found.stream().map(LoggedMessage::message).toList();
    }

    // --- counts and schedules

    CompletionStage<Counted> countRuns(RunState state, @Nullable String rule, int most) {
        return port.countRuns(state, rule, most + 1L)
                .thenApply(count -> new Counted(Math.min(count, most), count > most));
    }

    CompletionStage<List<ScheduleRow>> schedules() {
        return port.schedules()
                .thenCompose(schedules -> port.states(schedules.values().stream()
                                .flatMap(schedule -> schedule.ticks().stream())
                                .map(StoredSchedule.TickRun::run)
                                .filter(Objects::nonNull)
                                .collect(Collectors.toSet()))
                        .thenApply(states -> new TreeMap<>(schedules)
                                .entrySet().stream()
                                        .map(entry -> schedule(entry.getKey(), entry.getValue(), states))
                                        .toList()));
    }

    private static ScheduleRow schedule(String rule, StoredSchedule schedule, Map<String, RunState> states) {
        var ticks = schedule.ticks().stream()
                .limit(StoredSchedule.KEPT_TICKS)
                .map(tick -> new Tick(tick.tick(), tick.run(), tick.run() == null ? null : states.get(tick.run())))
                .toList();
        return new ScheduleRow(rule, schedule.paused(), ticks, schedule.skipped(), schedule.changes());
    }
}

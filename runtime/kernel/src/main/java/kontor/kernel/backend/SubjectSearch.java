package kontor.kernel.backend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.backend.ListRows.Mark;
import kontor.kernel.backend.ListRows.MessageScan;
import kontor.kernel.backend.SubjectRows.RunPlace;
import kontor.kernel.backend.SubjectRows.Selection;
import kontor.kernel.message.Message;
import kontor.kernel.message.Sought;
import kontor.kernel.message.SubjectKeys;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/** Finds messages in the index of subjects, and runs through their messages; see docs/internals/subjects.md. */
final class SubjectSearch<X extends Exception> {
    private static final int FIRST_BATCH = 32;
    private static final int MAX_BATCH = 1_024;
    /** A page that is still short after so many messages ends with a cursor. */
    private static final int MAX_FOR_A_PAGE = 20_000;

    private static final Comparator<Mark> NEWEST_FIRST =
            Comparator.comparingLong(Mark::position).thenComparingInt(Mark::n).reversed();

    private final SubjectRows<X> rows;

    SubjectSearch(SubjectRows<X> rows) {
        this.rows = rows;
    }

    /** Passes on at least the sought messages of a scan of one type. */
    void arrivals(Sought sought, MessageScan scan, Sink<Long, LoggedMessage> sink) throws X {
        var type = Objects.requireNonNull(scan.type());
        var subjects = new HashSet<String>();
        var strays = new ArrayList<String>();
        for (var holders : rows.holders(type)) {
            sought.subjects(holders).ifPresentOrElse(subjects::addAll, () -> strays.add(holders));
        }
        if (!subjects.isEmpty() || !strays.isEmpty()) {
            var keys = subjects.stream()
                    .map(one -> SubjectKeys.of(one, type))
                    .distinct()
                    .toList();
            scan(new Selection(keys, subjects, sought.withStrays() ? strays : List.of()), scan, _ -> true, sink);
        }
    }

    void messages(String subject, MessageScan scan, Paging<Long, LoggedMessage> page) throws X {
        scan(about(subject, scan.type()), scan, message -> message.subject().equals(subject), page);
    }

    private Selection about(String subject, @Nullable String type) throws X {
        long first = SubjectKeys.first(subject);
        var keys = new ArrayList<>(
                type == null
                        ? rows.keys(first, first + SubjectKeys.PER_SUBJECT)
                        : List.of(SubjectKeys.of(subject, type)));
        keys.add(SubjectKeys.UNKNOWN);
        return new Selection(keys, List.of(subject), List.of());
    }

    private void scan(Selection selection, MessageScan scan, Predicate<Message> test, Sink<Long, LoggedMessage> sink)
            throws X {
        Comparator<Long> order = scan.newestFirst() ? Comparator.reverseOrder() : Comparator.naturalOrder();
        var rest = scan;
        long floor = -1;
        for (long read = 0; ; ) {
            int limit = Math.min(
                    sink.room() + FIRST_BATCH, batch(read + selection.ids().size()));
            var positions = first(rows.positions(selection, rest, limit).stream(), order, limit);
            var found = positions.isEmpty() ? List.<LoggedMessage>of() : rows.messages(positions, scan);
            boolean wantsMore = found.stream()
                    .filter(one -> test.test(one.message()))
                    .sorted(Comparator.comparing(LoggedMessage::position, order))
                    .allMatch(one -> sink.add(one.position(), one));
            if (!wantsMore || positions.size() < limit) {
                return;
            }
            // The floor may cost more than all messages of a subject, so it is read only when there are many.
            if (floor < 0 && scan.since() != null && found.size() < limit) {
                floor = Math.max(0, rows.floor(scan));
            }
            long last = positions.getLast();
            read += limit;
            if (scan.newestFirst() && last <= floor) {
                return;
            }
            if (read >= MAX_FOR_A_PAGE && sink instanceof Paging<Long, LoggedMessage> page) {
                page.endAt(last);
                return;
            }
            rest = rest.beyond(Math.max(last, floor));
        }
    }

    private static int batch(long read) {
        return Math.clamp(read, FIRST_BATCH, MAX_BATCH);
    }

    private static List<Long> first(Stream<Long> positions, Comparator<Long> order, int limit) {
        return positions.distinct().sorted(order).limit(limit).toList();
    }

    /** Fills a page with runs in the order of their messages, newest first. */
    void runs(
            String subject, @Nullable RunState state, @Nullable String rule, Mark before, Paging<Mark, RunRecord> page)
            throws X {
        var selection = about(subject, null);
        // A run may have changed its state since it was found.
        Predicate<RunRecord> test = run -> run.isAbout(subject) && (state == null || run.state() == state);
        var rest = before;
        for (int read = 0; read < MAX_FOR_A_PAGE; ) {
            int limit = batch(read);
            long below = rest.n() == 0 ? rest.position() : rest.position() + 1;
            var own = rows.positions(selection, new MessageScan(null, null, below, true, false), limit);
            var places = new ArrayList<>(rows.runsOfRow(subject, below, state, rule, limit));
            var positions = first(
                    Stream.concat(own.stream(), places.stream().map(RunPlace::message)),
                    Comparator.reverseOrder(),
                    limit);
            long last = positions.size() < limit ? 0 : positions.getLast();
            places.removeIf(place -> place.message() < last);
            places.addAll(
                    rows.runsOfMessages(own.stream().filter(one -> one >= last).toList(), state, rule));
            if (!pass(places, rest, test, page) || last == 0) {
                return;
            }
            rest = new Mark(last, 0);
            read += limit;
            // The subject has many messages. Whenever their number has doubled, see whether the state or rule has fewer
            // runs.
            if ((state != null || rule != null) && Integer.bitCount(read) == 1) {
                var all = rows.anyRuns(state, rule, read);
                if (all.size() < read) {
                    pass(all, rest, test, page);
                    return;
                }
            }
        }
        page.endAt(rest);
    }

    /** Returns whether the page takes more. */
    private boolean pass(List<RunPlace> places, Mark before, Predicate<RunRecord> test, Paging<Mark, RunRecord> page)
            throws X {
        var sorted = places.stream()
                .distinct()
                .filter(place -> NEWEST_FIRST.compare(mark(place), before) > 0)
                .sorted(Comparator.comparing(SubjectSearch::mark, NEWEST_FIRST))
                .toList();
        for (int from = 0; from < sorted.size(); ) {
            var some = sorted.subList(from, Math.min(sorted.size(), from + Math.max(FIRST_BATCH, page.room())));
            var runs = rows.runs(some.stream().map(RunPlace::run).toList());
            for (var place : some) {
                if (runs.get(place.run()) instanceof RunRecord run && test.test(run) && !page.add(mark(place), run)) {
                    return false;
                }
            }
            from += some.size();
        }
        return true;
    }

    // The low bits are enough to tell the runs of one message apart.
    private static Mark mark(RunPlace place) {
        return new Mark(place.message(), (int) (place.run() & Integer.MAX_VALUE));
    }
}

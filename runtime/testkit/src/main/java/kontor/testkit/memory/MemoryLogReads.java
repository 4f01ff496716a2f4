package kontor.testkit.memory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.backend.Slot;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.port.Store.Tick;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.where.Matching;
import org.jspecify.annotations.Nullable;

/** Reads messages and runs. */
final class MemoryLogReads {
    private final MemoryTables tables;

    MemoryLogReads(MemoryTables tables) {
        this.tables = tables;
    }

    private LoggedMessage logged(MessageLog.Row logged) {
        var briefs = new ArrayList<RunBrief>();
        for (var id : logged.runs) {
            var row = tables.runs.get(id);
            if (row != null) {
                briefs.add(new RunBrief(id, row.run.rule(), row.run.state(), row.run.result(), row.run.error()));
            }
        }
        return new LoggedMessage(logged.position, logged.message, briefs);
    }

    Optional<LoggedMessage> message(String source, String id) {
        return Optional.ofNullable(tables.messages.get(source, id)).map(this::logged);
    }

    Optional<LoggedMessage> message(String id) {
        for (var logged : tables.messages.after(0)) {
            if (logged.message.id().equals(id)) {
                return Optional.of(logged(logged));
            }
        }
        return Optional.empty();
    }

    Page<LoggedMessage> messages(@Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        var page = PageItems.ofMessages(limit);
        for (var logged : tables.messages.before(cursor == null ? Long.MAX_VALUE : position(cursor))) {
            if ((type == null || logged.message.type().equals(type))
                    && (since == null || !logged.message.accepted().isBefore(since))
                    && !page.add(logged(logged))) {
                break;
            }
        }
        var items = page.items();
        return new Page<>(
                items,
                page.isFull() && !items.isEmpty()
                        ? Long.toString(items.getLast().position())
                        : null);
    }

    private static long position(String cursor) {
        try {
            return Long.parseLong(cursor);
        } catch (NumberFormatException e) {
            throw StoreErrors.cursor(cursor);
        }
    }

    List<LoggedMessage> after(long position, int limit) {
        var page = PageItems.ofMessages(limit);
        for (var logged : tables.messages.after(position)) {
            if (!page.add(logged(logged))) {
                break;
            }
        }
        return page.items();
    }

    List<Message> arrived(String type, Map<String, String> equals, Instant since, int limit) {
        var found = new ArrayList<Message>();
        for (var logged : tables.messages.after(0)) {
            var message = logged.message;
            if (found.size() < limit
                    && message.type().equals(type)
                    && !message.accepted().isBefore(since)
                    && matches(message, equals)) {
                found.add(message);
            }
        }
        return found;
    }

    private static boolean matches(Message message, Map<String, String> equals) {
        return equals.entrySet().stream()
                .allMatch(wanted -> Matching.equal(
                        null, Matching.at(message.data(), wanted.getKey()), Json.parseOwn(wanted.getValue())));
    }

    Page<RunRecord> runs(@Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        var before = cursor == null ? Long.MAX_VALUE : position(cursor);
        var found = tables.runs.all().stream()
                .filter(row -> row.position < before
                        && (state == null || row.run.state() == state)
                        && (rule == null || row.run.rule().equals(rule)))
                .sorted(Comparator.comparingLong((RunRows.Row row) -> row.position)
                        .reversed())
                .toList();
        var page = PageItems.ofRuns(limit);
        boolean all = found.stream().allMatch(row -> page.add(row.run));
        int size = page.items().size();
        return new Page<>(page.items(), all || size == 0 ? null : Long.toString(found.get(size - 1).position));
    }

    Optional<RunWithSteps> run(String id) {
        return Optional.ofNullable(tables.runs.get(id))
                .map(row -> new RunWithSteps(row.run, row.steps(), row.message.message.cause()));
    }

    List<ScheduleRow> schedules() {
        return tables.slots
                .all(Slot.Schedule.class)
                .sorted(Comparator.comparing(Slot.Schedule::rule))
                .map(slot -> schedule(slot.rule(), slot.schedule()))
                .toList();
    }

    private ScheduleRow schedule(String rule, StoredSchedule schedule) {
        var ticks = schedule.ticks().stream()
                .map(one -> {
                    var row = one.run() == null ? null : tables.runs.get(one.run());
                    return new Tick(one.tick(), one.run(), row == null ? null : row.run.state());
                })
                .toList();
        return new ScheduleRow(rule, schedule.paused(), ticks, schedule.skipped(), schedule.changes());
    }
}

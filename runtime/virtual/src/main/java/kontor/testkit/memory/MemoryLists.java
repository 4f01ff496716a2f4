package kontor.testkit.memory;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.backend.Paging;
import kontor.kernel.backend.Sink;
import kontor.kernel.backend.Slot;
import kontor.kernel.backend.SlotLists;
import kontor.kernel.backend.SubjectIndex;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/** Scans messages, runs and rows in memory. */
final class MemoryLists implements SlotLists {
    private final MemoryTables tables;
    private final MemoryEntities entities;

    MemoryLists(MemoryTables tables, MemoryEntities entities) {
        this.tables = tables;
        this.entities = entities;
    }

    private <T> CompletionStage<Void> scan(Supplier<Stream<T>> items, Predicate<T> taker) {
        return tables.done(() -> {
            var _ = items.get().allMatch(taker);
        });
    }

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(@Nullable String source, String id) {
        return tables.now(() -> (source == null
                        ? tables.messages
                                .after(0)
                                .filter(row -> row.message.id().equals(id))
                                .findFirst()
                        : Optional.ofNullable(tables.messages.get(source, id)))
                .map(this::logged));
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

    @Override
    public CompletionStage<Void> messages(MessageScan scan, Sink<Long, LoggedMessage> sink) {
        return scan(
                () -> (scan.newestFirst() ? tables.messages.before(scan.from()) : tables.messages.after(scan.from()))
                        .filter(row -> row.isIn(scan)),
                row -> sink.add(row.position, logged(row)));
    }

    @Override
    public SubjectIndex<?> subjects() {
        return new MemorySubjects(tables, this::logged);
    }

    @Override
    public CompletionStage<Void> runs(
            @Nullable RunState state, @Nullable String rule, Mark before, Sink<Mark, RunRecord> sink) {
        return scan(
                () -> tables.runs.all().reversed().stream()
                        .filter(row -> row.position < before.position()
                                && (state == null || row.run.state() == state)
                                && (rule == null || row.run.rule().equals(rule))),
                row -> sink.add(new Mark(row.position, 0), row.run));
    }

    @Override
    public <T extends Slot> CompletionStage<Void> slots(Class<T> kind, ObjIntConsumer<T> slots) {
        return tables.done(() -> tables.slots.each(kind, slots));
    }

    @Override
    public CompletionStage<Void> rows(
            String noun, Filter where, List<Sort<?>> sort, @Nullable Place after, Paging<Place, EntityRow> page) {
        var order = new RowOrder(entities.nouns().get(noun), sort);
        return scan(
                () -> entities.matching(noun, where).stream()
                        .map(row -> Map.entry(order.place(row.id(), row.entity()), row))
                        .filter(one -> after == null || order.comparator().compare(one.getKey(), after) > 0)
                        .sorted(Map.Entry.comparingByKey(order.comparator())),
                one -> page.add(one.getKey(), one.getValue()));
    }

    @Override
    public CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit) {
        return tables.now(() -> entities.ids(noun, where, after, limit));
    }

    @Override
    public CompletionStage<Void> storedRows(String noun, @Nullable String after, Sink<String, JsonNode> sink) {
        return scan(
                () -> entities.matching(noun, Filter.EVERY).stream()
                        .filter(row -> after == null || RowOrder.compareIds(row.id(), after) > 0),
                row -> sink.add(row.id(), Objects.requireNonNull(row.entity().state())));
    }
}

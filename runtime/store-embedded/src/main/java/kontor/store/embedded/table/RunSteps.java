package kontor.store.embedded.table;

import java.io.ByteArrayOutputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.packed.Deflation;
import kontor.store.packed.Packer;
import kontor.store.packed.StepText;
import kontor.store.packed.Unpacker;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/**
 * The steps of runs. Those of a run that has ended are packed into its row. {@code k_step} has the others: of runs that are open or very long, and
 * those written after the end, as by a retry. A row of {@code k_step} replaces the packed step with its index.
 *
 * <p>Packed steps begin with the numbers of some events that the run has written. Those events' changes and the data of the run's message are their
 * {@linkplain Deflation base}.
 */
public final class RunSteps {
    /** zlib refers no further back than 32 KiB, which the values of a base share. */
    private static final int BASE_BYTES_OF_A_VALUE = 16 * 1024;

    private static final String ROWS = "SELECT " + RowMappers.STEP + " FROM k_step WHERE run = ?";

    private RunSteps() {}

    /** Reads a run's steps up to an index. The caller is in a transaction or a statement, because a run's end moves its steps. */
    public static List<StepText> read(SqlConnection db, long run, int last) throws SQLException {
        var steps = packed(db, run);
        db.list(ROWS + " AND step <= ?", RowMappers::step, run, last).forEach(step -> steps.put(step.index(), step));
        return List.copyOf(steps.headMap(last, true).values());
    }

    static @Nullable StepText readOne(SqlConnection db, long run, int index) throws SQLException {
        var row = db.first(ROWS + " AND step = ?", RowMappers::step, run, index);
        return row.isPresent() ? row.get() : packed(db, run).get(index);
    }

    /** Reads the steps in the run's own row. */
    static NavigableMap<Integer, StepText> packed(SqlConnection db, long run) throws SQLException {
        var steps = new TreeMap<Integer, StepText>();
        db.first(
                "SELECT r.steps, m.data FROM k_run r JOIN k_message m ON m.position = r.message"
                        + " WHERE r.run = ? AND r.steps IS NOT NULL",
                row -> {
                    var in = unpack(db, row.getBytes(1), PackedColumns.utf8(row.getObject(2), Deflation.NO_BASE));
                    while (in.hasMore()) {
                        var step = StepText.read(in);
                        steps.put(step.index(), step);
                    }
                    return steps;
                },
                run);
        return steps;
    }

    /** Adds the run's rows of {@code k_step} to its steps. Returns false, with only some added, if they are too large to be packed. */
    static boolean addRows(SqlConnection db, long run, NavigableMap<Integer, StepText> steps) throws SQLException {
        var size = new long[1];
        db.readWhile(new Sql(ROWS, List.of(run)), row -> {
            var step = RowMappers.step(row);
            steps.put(step.index(), step);
            size[0] += step.size();
            return size[0] <= PackedColumns.MAX_BYTES;
        });
        return size[0] <= PackedColumns.MAX_BYTES;
    }

    static int size(Collection<StepText> steps) {
        long sum = 0;
        for (var step : steps) {
            sum += step.size();
        }
        return Math.clamp(sum, 0, Integer.MAX_VALUE);
    }

    /** Returns the value of the column {@code steps}. It uses the bytes that were {@code prepared} if they were made of the same values. */
    static byte[] pack(
            WriterTables tables,
            NavigableMap<Integer, StepText> steps,
            RunTable.Known run,
            EncodedWrite.@Nullable PackedRun prepared)
            throws SQLException {
        var events = run.longEvents();
        var deflated = prepared != null && prepared.contents().equals(recentContents(tables, steps, run))
                ? prepared.deflated()
                : deflate(
                        tables.deflation,
                        steps.values(),
                        () -> base(tables.messages.data(run.message()), events, tables.entities::change));
        var out = new Packer(deflated.length + 32).number(events.size());
        events.forEach(out::number);
        return out.rest(deflated).bytes();
    }

    /** Returns null if the writer has forgotten one of the values. */
    private static RecentRuns.@Nullable Contents recentContents(
            WriterTables tables, NavigableMap<Integer, StepText> steps, RunTable.Known run) {
        var changes = new ArrayList<String>();
        for (long event : run.longEvents()) {
            var change = tables.entities.recentChange(event);
            if (change == null) {
                return null;
            }
            changes.add(change);
        }
        var message = tables.messages.recentData(run.message());
        return message == null ? null : new RecentRuns.Contents(message, changes, steps);
    }

    static byte[] deflate(Deflation deflation, RecentRuns.Contents contents) {
        return RunSteps.<RuntimeException>deflate(
                deflation,
                contents.steps().values(),
                () -> base(Stream.concat(Stream.of(contents.message()), contents.changes().stream())
                        .map(text -> PackedColumns.utf8(text, Deflation.NO_BASE))
                        .toList()));
    }

    private interface Base<X extends Exception> {
        byte[] get() throws X;
    }

    private static <X extends Exception> byte[] deflate(Deflation deflation, Collection<StepText> steps, Base<X> base)
            throws X {
        var plain = new Packer(size(steps));
        steps.forEach(step -> step.write(plain));
        var bytes = plain.bytes();
        return deflation.deflate(bytes, bytes.length < Deflation.WORTHWHILE_BYTES ? Deflation.NO_BASE : base.get());
    }

    private static Unpacker unpack(SqlConnection db, byte[] stored, byte[] data) throws SQLException {
        var in = new Unpacker(stored);
        var events = eventsOfBase(in);
        return new Unpacker(
                Deflation.inflate(in.rest(), base(data, events, event -> EntityTable.readChange(db, event))));
    }

    private static List<Long> eventsOfBase(Unpacker in) {
        var events = new ArrayList<Long>();
        for (int left = in.integer(); left > 0; left--) {
            events.add(in.number());
        }
        return events;
    }

    /** Packs the steps of a run again, with only its message as their base, if that includes an event. */
    static void packWithout(WriterTables tables, long run, long event) throws SQLException {
        var db = tables.db;
        var base = db.first(
                "SELECT steps FROM k_run WHERE run = ? AND steps IS NOT NULL",
                row -> eventsOfBase(new Unpacker(row.getBytes(1))),
                run);
        if (base.orElse(List.of()).contains(event)) {
            long message = db.number("SELECT message FROM k_run WHERE run = ?", run);
            var deflated = deflate(
                    tables.deflation, packed(db, run).values(), () -> base(List.of(tables.messages.data(message))));
            db.update(
                    "UPDATE k_run SET steps = ? WHERE run = ?",
                    new Packer(deflated.length + 1).number(0).rest(deflated).bytes(),
                    run);
        }
    }

    private interface Changes {
        @Nullable
        Object of(long event) throws SQLException;
    }

    private static byte[] base(byte[] data, List<Long> events, Changes changes) throws SQLException {
        var values = new ArrayList<>(List.of(data));
        for (long event : events) {
            var change = changes.of(event);
            if (change != null) {
                values.add(PackedColumns.utf8(change, Deflation.NO_BASE));
            }
        }
        return base(values);
    }

    private static byte[] base(List<byte[]> values) {
        var base = new ByteArrayOutputStream(values.getFirst().length);
        values.forEach(value -> base.write(value, 0, Math.min(value.length, BASE_BYTES_OF_A_VALUE)));
        return base.toByteArray();
    }
}

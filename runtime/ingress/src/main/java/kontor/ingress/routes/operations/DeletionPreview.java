package kontor.ingress.routes.operations;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.kernel.model.DataUse;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.Page;
import kontor.kernel.purge.MatchingRows;
import kontor.kernel.purge.RowPurge;
import kontor.kernel.purge.UnfinishedRuns;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunSelection;
import kontor.kernel.run.RunState;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** What a purge or a retention period would delete now. With a cursor, the counts of the following pages have to be added. */
@Schema(name = "DeletionPreview")
record DeletionPreview(
        long count,
        @Schema("Some of their ids") List<String> sample,

        @Schema("The open and failed runs about these entities")
        List<RunAbout> runs,

        @Nullable String cursor,

        @Schema("What is lost beyond the rows themselves") @Omitted @Nullable
        String warning,

        @Schema("The deleted entities among them that the condition cannot judge. A purge skips them")
        @Omitted
        @Nullable
        List<String> undecided,

        @Schema("How many deleted entities are left out only because a field of the condition is null")
        @Omitted
        @Nullable
        Integer withoutValue) {
    private static final int SAMPLE = 10;
    private static final int PAGE = 500;
    private static final int MOST_PAGES = 200;
    private static final int ENOUGH = 5_000;

    record RunAbout(String id, String rule, RunState state, String entity) {}

    static DeletionPreview of(
            MatchingRows rows, UnfinishedRuns unfinished, RunBranches branches, @Nullable String cursor) {
        var undecided = new ArrayList<String>();
        var withoutValue = new ArrayList<String>();
        var ids = gather(next -> rows.page(next, undecided::add, withoutValue::add), cursor);
        var runs = ids.items().stream()
                .flatMap(id -> RowPurge.runsAbout(rows, unfinished, id, run -> branches.isAbout(run, id)).stream()
                        .map(run -> new RunAbout(run.id(), run.rule(), run.state(), id)));
        return of(ids, runs.toList(), warning(rows.noun()))
                .withUndecided(undecided)
                .withNulls(withoutValue);
    }

    private DeletionPreview withNulls(List<String> ids) {
        return ids.isEmpty()
                ? this
                : new DeletionPreview(count, sample, runs, cursor, warning, undecided, ids.size())
                        .warningAlso(Code.PURGE_MISSES_NULL
                                + " the purge leaves the deleted entities in which a field of the condition is null, such as "
                                + some(ids.stream())
                                + "; if a rule has filled that field since their deletion, purge them by their ids, by other fields,"
                                + " or by asking for null");
    }

    private DeletionPreview withUndecided(List<String> ids) {
        return ids.isEmpty()
                ? this
                : new DeletionPreview(count, sample, runs, cursor, warning, ids, withoutValue)
                        .warningAlso(Code.PURGE_UNDECIDED
                                + " the purge skips the entities that were deleted without a certain value for a field"
                                + " of the condition, such as " + some(ids.stream())
                                + "; read their histories, and purge them by their ids or by other fields");
    }

    /** Adds a warning about the runs that are about something else, but whose rules use the noun. */
    DeletionPreview withOtherRuns(Model model, MatchingRows rows) {
        var record = DataUse.nameOf(rows.noun().shape().type());
        var listed = runs.stream().map(RunAbout::id).collect(Collectors.toSet());
        int limit = Math.min(PAGE, listed.size() + SAMPLE);
        var others = model.rules().stream()
                .filter(rule -> count > 0 && model.dataOf(rule.name()).stored().contains(record))
                .flatMap(rule -> model.lineage().part(rule.name()).names().stream())
                .flatMap(rule -> OpenRun.STATES.stream()
                        .flatMap(state -> Futures.await(rows.store().runs(state, rule, limit, null)).items().stream()))
                .filter(run -> !listed.contains(run.id()))
                .map(run -> run.id() + " (" + run.rule() + ")");
        var names = some(others.distinct());
        return names.isEmpty()
                ? this
                : warningAlso(
                        Code.PURGE_BARS_RUNS + " other open runs use "
                                + rows.noun().name() + ", such as " + names
                                + ". One that writes a purged entity is refused, also if its id is in use again; let those finish first");
    }

    private static String some(Stream<String> names) {
        return names.limit(SAMPLE).collect(Collectors.joining(", "));
    }

    private DeletionPreview warningAlso(String more) {
        return new DeletionPreview(
                count, sample, runs, cursor, warning == null ? more : warning + ". " + more, undecided, withoutValue);
    }

    private static @Nullable String warning(NounModel noun) {
        var type = noun.shape().type();
        if (type != Invoice.class && type != Payment.class) {
            return null;
        }
        return Code.BILLING_FORGOTTEN + " only these rows show that their "
                + (type == Invoice.class ? "periods were billed" : "orders were paid")
                + ", so a request that is repeated later can charge the customer again; delete only rows that are too old for that";
    }

    static DeletionPreview of(Queries store, RunSelection selection, Instant cutoff, @Nullable String cursor) {
        return of(
                gather(
                        next -> {
                            var page = Futures.await(selection.candidates(store, PAGE, next));
                            return new Page<>(
                                    page.items().stream()
                                            .filter(run -> selection.accepts(run) && Retention.isOver(run, cutoff))
                                            .map(RunRecord::id)
                                            .toList(),
                                    page.cursor());
                        },
                        cursor),
                List.of(),
                null);
    }

    private static DeletionPreview of(Page<String> ids, List<RunAbout> runs, @Nullable String warning) {
        return new DeletionPreview(
                ids.items().size(),
                ids.items().stream().limit(SAMPLE).toList(),
                runs,
                ids.cursor(),
                warning,
                null,
                null);
    }

    private static Page<String> gather(Function<@Nullable String, Page<String>> pages, @Nullable String from) {
        var ids = new ArrayList<String>();
        var cursor = from;
        int read = 0;
        do {
            var page = pages.apply(cursor);
            ids.addAll(page.items());
            cursor = page.cursor();
        } while (cursor != null && ids.size() < ENOUGH && ++read < MOST_PAGES);
        return new Page<>(ids, cursor);
    }
}

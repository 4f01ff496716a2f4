package kontor.ingress.routes.support;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.Names;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/** The latest runs about an entity and its rows, and their open runs however old, as far as a caller may read them. */
final class RelatedRuns {
    /** The limit on the runs of one subject, as a multiple of that on rows. */
    static final int PER_SUBJECT = 2;

    /** The limit on all listed runs that have ended, as such a multiple. */
    private static final int MOST_ENDED = 5;

    private static final String OLDER = "Older runs that have ended are left out.";

    private final ApiContext context;
    private final RoleFilter filter;
    private final RelatedRows related;

    @Schema(name = "RelatedRun", required = true)
    record Run(
            String id,
            String rule,
            RunState state,
            String type,
            String subject,
            Instant startedAt,
            @Omitted @Nullable Instant wakeAt) {}

    RelatedRuns(ApiContext context, Call call, RelatedRows related) {
        this.context = context;
        this.filter = new RoleFilter(context, call);
        this.related = related;
    }

    /** Returns them, newest first. */
    List<RunRecord> read() {
        if (!context.store().indexesSubjects()) {
            related.gaps().add("Runs were not searched: this store has no index of subjects.");
            return List.of();
        }
        var byId = new LinkedHashMap<String, RunRecord>();
        related.subjects().stream().flatMap(this::about).forEach(run -> byId.put(run.id(), run));
        return byId.values().stream()
                .sorted(Comparator.comparing(RunRecord::startedAt).reversed())
                .toList();
    }

    /** Returns the open ones of these runs, and the first that have ended. */
    List<Run> listed(List<RunRecord> runs) {
        var surplus = runs.stream()
                .filter(run -> run.state().ended())
                .skip((long) MOST_ENDED * related.limit())
                .map(RunRecord::id)
                .collect(Collectors.toSet());
        if (!surplus.isEmpty()) {
            related.gaps().addOfLimit(OLDER);
        }
        return runs.stream()
                .filter(run -> !surplus.contains(run.id()))
                .map(run -> new Run(
                        run.id(),
                        run.rule(),
                        run.state(),
                        run.type(),
                        run.row() == null ? run.subject() : run.row(),
                        run.startedAt(),
                        run.state().ended() ? null : run.wakeAt()))
                .toList();
    }

    private Stream<RunRecord> about(String subject) {
        var latest = page(subject, null);
        var older = Stream.of(RunState.values())
                .filter(state -> latest.cursor() != null && !state.ended())
                .flatMap(state -> page(subject, state).items().stream());
        var namesakes = new Namesakes(context, related);
        // A direct write is in the timeline as the change that it has made.
        return Stream.concat(latest.items().stream(), older)
                .filter(run -> !run.type().equals(Names.WRITE)
                        && (run.row() != null || !namesakes.isOne(run.type(), run.subject())));
    }

    private Page<RunRecord> page(String subject, @Nullable RunState state) {
        var store = context.store();
        var page = Futures.await(filter.<RunRecord>about(
                        (limit, cursor) -> store.runsAbout(subject, state, null, limit, cursor),
                        (limit, cursor) -> store.runs(state, null, limit, cursor),
                        run -> run.isAbout(subject) && filter.missing(run) == null,
                        run -> Sizes.of(run.result()))
                .read(PER_SUBJECT * related.limit(), null));
        if (page.cursor() != null) {
            related.gaps().addOfLimit(state == null ? OLDER : "Older open runs about " + subject + " are left out.");
        }
        return page;
    }
}

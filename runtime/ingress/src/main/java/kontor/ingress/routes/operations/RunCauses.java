package kontor.ingress.routes.operations;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.port.Futures;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/** The selected runs by rule and error code, the largest group first. With a cursor, the counts of the following pages have to be added. */
@Schema(name = "RunCauses")
record RunCauses(List<Group> items, @Nullable String cursor) {
    private static final int PAGE = 500;
    private static final int MOST_PAGES = 20;
    private static final int SAMPLE = 3;

    record Group(
            String rule,
            @Nullable String error,
            long count,
            @Schema("The newest runs of the group") List<RunViews.Run> sample) {
        private Group plus(Group older) {
            return new Group(
                    rule,
                    error,
                    count + older.count,
                    Stream.concat(sample.stream(), older.sample.stream())
                            .limit(SAMPLE)
                            .toList());
        }
    }

    static RunCauses of(ApiContext context, Call call, RoleFilter.Pages<RunRecord> runs, Predicate<RunRecord> test) {
        var views = new RunViews(new RoleFilter(context, call));
        var groups = new LinkedHashMap<String, Group>();
        var cursor = call.query().text("cursor");
        int pages = 0;
        do {
            var page = Futures.await(runs.read(PAGE, cursor));
            for (var run : page.items().stream().filter(test).toList()) {
                var code = run.error() == null ? null : run.error().code();
                var brief = run.with(run.state(), run.endedAt(), run.wakeAt(), run.error(), null);
                var key = run.rule() + " " + code;
                boolean hasSample = groups.get(key) instanceof Group group && group.count() >= SAMPLE;
                groups.merge(
                        key,
                        new Group(run.rule(), code, 1, hasSample ? List.of() : List.of(views.listed(brief))),
                        Group::plus);
            }
            cursor = page.cursor();
            // After a short page, the list itself has searched for long enough.
            pages = page.items().size() < PAGE ? MOST_PAGES : pages;
        } while (cursor != null && ++pages < MOST_PAGES);
        return new RunCauses(
                groups.values().stream()
                        .sorted(Comparator.comparingLong(Group::count).reversed())
                        .toList(),
                cursor);
    }
}

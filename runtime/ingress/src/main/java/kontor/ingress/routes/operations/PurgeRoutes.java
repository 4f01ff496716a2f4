package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.job.RunJob;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Store.Page;
import kontor.kernel.purge.BuiltInRows;
import kontor.kernel.purge.MatchingRows;
import kontor.kernel.purge.UnfinishedRuns;
import kontor.kernel.run.RunSelection;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import org.jspecify.annotations.Nullable;

/** {@code /purge}: deletes entities with their histories, as a job. */
record PurgeRoutes(ApiContext context, JobsRoutes jobs) {
    private static final int MOST_PERSONS = 1_000;

    List<Route> routes() {
        var start = new Route.Doc(
                "Starts a job that deletes the matching entities with their histories",
                List.of("where", "purge:all", "purge:cancelRuns", "jobs:rate", "Idempotency-Key"),
                null,
                202,
                JobsRoutes.View.class);
        return List.of(
                Route.get(
                        "/purge/{name}",
                        "The entities that a purge would delete, and the runs about them",
                        DeletionPreview.class,
                        call -> Reply.json(200, previewOfPurge(call)),
                        "where",
                        "purge:all",
                        "cursor"),
                Route.of("POST", "/purge/{name}", start, this::start));
    }

    DeletionPreview preview(Call call, MatchingRows rows) {
        return DeletionPreview.of(
                rows,
                new UnfinishedRuns(jobs.worker().purges().store(), context.clock()),
                new RunBranches(context),
                call.query().text("cursor"));
    }

    private DeletionPreview previewOfPurge(Call call) {
        var rows = rows(call);
        return preview(call, rows).withOtherRuns(context.model(), rows);
    }

    /** Returns the noun of a purge or a period. Refused if there is none, with the remedy if a release has removed it. */
    NounModel noun(String name) {
        var model = context.model();
        if (model.noun(name) == null
                && jobs.worker().purges().storedNouns().stream()
                        .anyMatch(model.lineage().part(name).names()::contains)) {
            throw new KontorException(Code.NOT_FOUND, removal(name));
        }
        return BuiltInRows.requirePurgeable(context.noun(name));
    }

    static String removal(String noun) {
        return "the release has no noun " + noun + ", so its stored rows neither expire nor can be purged;"
                + " deploy a release that declares its record again, purge them with --all, and then remove the record";
    }

    private MatchingRows rows(Call call) {
        var noun = noun(call.variable("name"));
        var where = call.query().json("where") instanceof JsonNode given ? Filters.parse(given, noun) : Filter.EVERY;
        if (isEmpty(where) != call.query().isTrue("all")) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    isEmpty(where)
                            ? "the condition is empty, and would purge every " + noun.name()
                                    + "; give one, or --all (all=true) if all rows are meant"
                            : "both a condition and 'all' are given; expected one of them");
        }
        return new MatchingRows(
                context.store(), noun, where, jobs.worker().purges().deployedAt());
    }

    /** Whether a condition excludes nothing, as one does that a script has built from unset variables. */
    private static boolean isEmpty(Filter where) {
        return switch (where) {
            case Filter.All(var parts) -> parts.stream().allMatch(PurgeRoutes::isEmpty);
            case Filter.Any(var parts) -> parts.stream().anyMatch(PurgeRoutes::isEmpty);
            case Filter.Not(var part) -> excludesAll(part);
            case Filter.Compare(var _, var operator, var value) ->
                switch (operator) {
                    case NIN -> value.isEmpty();
                    case STARTS_WITH, CONTAINS, MATCHES ->
                        value.isTextual() && value.asText().isBlank();
                    default -> false;
                };
        };
    }

    private static boolean excludesAll(Filter where) {
        return switch (where) {
            case Filter.All(var parts) -> parts.stream().anyMatch(PurgeRoutes::excludesAll);
            case Filter.Any(var parts) -> parts.stream().allMatch(PurgeRoutes::excludesAll);
            case Filter.Not(var part) -> isEmpty(part);
            case Filter.Compare(var _, var operator, var value) -> operator == Operator.IN && value.isEmpty();
        };
    }

    private Reply start(Call call) {
        var rows = rows(call);
        context.gateway().requireUpgraded();
        var purge = new RunJob.Purge(
                rows.noun().name(),
                storable(rows, call.query().json("where")),
                call.query().isTrue("cancelRuns"));
        var request =
                new RunJob.Request(Gateway.Operation.CANCEL, RunSelection.ALL, JobsRoutes.rate(call), call.by(), purge);
        JobsRoutes.requireNoBody(context, call);
        jobs.worker().purges().changePeriods(periods -> periods.afterPurgeOf(rows.noun()));
        return jobs.start(call, request);
    }

    // A job is not encrypted, so it must not hold a personal value.
    private JsonNode storable(MatchingRows rows, @Nullable JsonNode given) {
        var personal = context.model().personal().ofNoun(rows.noun().name());
        if (personal == null || rows.where().fields().noneMatch(personal::covers)) {
            return given == null ? Json.object() : given;
        }
        // The job could not tell an undecided id from a matching one.
        var undecided = new HashSet<String>();
        var ids = Page.all(cursor -> rows.page(cursor, undecided::add))
                .filter(id -> !undecided.contains(id))
                .limit(MOST_PERSONS + 1)
                .toList();
        if (ids.size() > MOST_PERSONS) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "a condition on a personal field matches more than " + MOST_PERSONS
                            + " rows; narrow it, or select by other fields");
        }
        return Json.object().set("id", Json.object().set("$in", Json.of(ids)));
    }
}

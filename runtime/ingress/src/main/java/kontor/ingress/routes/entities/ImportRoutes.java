package kontor.ingress.routes.entities;

import static kontor.kernel.access.Permission.Operation.ADMINISTER;
import static kontor.kernel.access.Permission.Operation.OPERATE;
import static kontor.kernel.access.Permission.Operation.READ;
import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kontor.ingress.bodies.ModelBodies.Import;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.FileRights;
import kontor.kernel.access.Requirements;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * {@code /import}: many rows in one request. Each row is written separately, in a run like any other write, so a
 * refused row does not affect the others. A row that is already up to date is not written. An import without rules has a
 * route of its own, because an older node would ignore a member of the body.
 */
public final class ImportRoutes {
    private static final int MAX_NAME_LENGTH = 200;
    private static final String UNNAMED = "http";
    private static final Executor THREADS = Thread::startVirtualThread;

    private static final String HIDDEN_RULE = "(a rule that you may not read)";
    private static final Pattern OPTION =
            Pattern.compile("(?i).*(rule|dry).*|(keep|overwrite)?[-_]?edits|hold[-_]?new");

    private final ApiContext context;
    private final Guard guard;
    private final Predicate<NounModel> isPurged;

    @Schema(name = "Imported", required = true)
    record Imported(List<RowOutcome> items, @Nullable String cursor) {}

    /** Creates the routes; {@code isPurged} says whether entities of a noun may have been purged or have expired. */
    public ImportRoutes(ApiContext context, Predicate<NounModel> isPurged) {
        this.isPurged = isPurged;
        this.context = context;
        this.guard = context.gateway().newGuard();
    }

    public List<Route> routes() {
        var usual = doc("Creates rows, or changes the given fields of existing ones; returns the outcome of each");
        var quiet = doc("Imports rows without starting rules, waking runs or notifying subscribers");
        // READ is needed because the outcome "unchanged" reveals a row's content.
        return List.of(
                Route.of("POST", "/import/{noun}", usual, call -> importRows(call, false))
                        .needs(RequiredAccess.noun(READ, WRITE)),
                Route.of("POST", "/import/{noun}/no-rules", quiet, call -> importRows(call, true))
                        .needs(RequiredAccess.noun(ADMINISTER)));
    }

    private static Route.Doc doc(String summary) {
        return new Route.Doc(summary, List.of("edits", "holdNew", "traceparent"), Import.class, 200, Imported.class);
    }

    private Reply importRows(Call call, boolean noRules) {
        var noun = context.noun(call.variable("noun"));
        var body = call.json(context.settings().limits().batchBytes());
        var rows = rows(body);
        refuseUnknownOptions(body);
        var source = new RowImporter.Source(
                name(body),
                call.by(),
                call.traceparent(),
                noRules,
                call.query().choice("edits", Edit.Choice.class),
                newIds(call, noun),
                new FileRights(context, call));
        var dryRun =
                dryRun(body) ? new DryRun(context, noun, guard, body.path("freed"), rule -> shown(call, rule)) : null;
        var outcomes = outcomes(new RowImporter(context, noun, source, dryRun), rows);
        return Reply.json(
                200, new Imported(outcomes.stream().map(Futures::await).toList(), null));
    }

    private RowImporter.NewIds newIds(Call call, NounModel noun) {
        var ifPurged = call.query().isTrue("holdNew") ? RowImporter.NewIds.HELD_BACK : RowImporter.NewIds.NAMED;
        return isPurged.test(noun) ? ifPurged : RowImporter.NewIds.CERTAIN;
    }

    /** Imports rows concurrently, with the outcomes that they would have one after the other. */
    private static List<CompletableFuture<RowOutcome>> outcomes(RowImporter importer, List<JsonNode> rows) {
        var looks = rows.stream()
                .map(row -> CompletableFuture.supplyAsync(() -> importer.look(row), THREADS))
                .toList();
        Map<Object, CompletableFuture<RowOutcome>> latest = new HashMap<>();
        var outcomes = new ArrayList<CompletableFuture<RowOutcome>>(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            var row = rows.get(i);
            var look = Futures.await(looks.get(i));
            var before = look.keys().stream()
                    .map(latest::get)
                    .filter(Objects::nonNull)
                    .toArray(CompletableFuture[]::new);
            var compared = before.length == 0 ? look.compared() : null;
            var outcome = CompletableFuture.allOf(before).thenApplyAsync(_ -> importer.outcome(row, compared), THREADS);
            look.keys().forEach(key -> latest.put(key, outcome));
            outcomes.add(outcome);
        }
        return outcomes;
    }

    private String shown(Call call, String rule) {
        var requirements = new Requirements(context.model());
        var known = call.rights().has(requirements.onRule(READ, rule))
                || call.rights().has(requirements.onRule(OPERATE, rule));
        return known ? rule : HIDDEN_RULE;
    }

    // Other members have always been ignored; ignoring one of these would write, or start rules, against the caller's
    // will.
    private static void refuseUnknownOptions(JsonNode body) {
        body.fieldNames().forEachRemaining(name -> {
            if (!name.equals("dryRun") && OPTION.matcher(name).matches()) {
                throw Refusal.at(
                        Code.BODY_MISFIT,
                        "/" + Fit.escape(name),
                        "unknown option; there is \"dryRun\", the queries ?edits=keep and ?holdNew=true, and the route POST /import/{noun}/no-rules");
            }
        });
    }

    private List<JsonNode> rows(JsonNode body) {
        if (!body.path("rows").isArray()) {
            throw Refusal.at(Code.BODY_MISFIT, "/rows", "expected a list of rows, as {\"rows\":[{\"id\":\"p-1\"}]}");
        }
        var rows = new ArrayList<JsonNode>();
        body.get("rows").forEach(rows::add);
        int max = context.settings().limits().batchEvents();
        if (rows.size() > max) {
            throw Refusal.at(
                    Code.BODY_TOO_LARGE, "/rows", rows.size() + " rows; at most " + max + " are accepted at a time");
        }
        return rows;
    }

    private static String name(JsonNode body) {
        var name = body.path("from").asText("");
        if (name.isEmpty()) {
            return UNNAMED;
        }
        Admission.checkId(name, "/from");
        if (name.length() > MAX_NAME_LENGTH) {
            throw Refusal.at(Code.BODY_MISFIT, "/from", "the name has more than " + MAX_NAME_LENGTH + " characters");
        }
        return name;
    }

    private static boolean dryRun(JsonNode body) {
        var flag = body.path("dryRun");
        if (!flag.isMissingNode() && !flag.isBoolean()) {
            throw Refusal.at(Code.BODY_MISFIT, "/dryRun", "expected true or false");
        }
        return flag.asBoolean();
    }
}

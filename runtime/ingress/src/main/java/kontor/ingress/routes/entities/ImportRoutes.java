package kontor.ingress.routes.entities;

import static kontor.kernel.access.Permission.Operation.READ;
import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.Views;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * {@code /import}: many rows in one request. Each row is written separately, in a run like any other write, so a
 * refused row does not affect the others. A row that is already up to date is not written.
 */
public final class ImportRoutes {
    private static final int MAX_NAME_LENGTH = 200;
    private static final String UNNAMED = "http";
    private static final Executor THREADS = Thread::startVirtualThread;

    private final ApiContext context;
    private final RowImporter importer;

    public ImportRoutes(ApiContext context) {
        this.context = context;
        this.importer = new RowImporter(context);
    }

    public List<Route> routes() {
        var doc = new Route.Doc(
                "Creates rows, or changes the given fields of existing ones; returns the outcome of each",
                List.of("traceparent"),
                "{noun}Import",
                200,
                "Imported");
        // READ is needed because the outcome "unchanged" reveals a row's content.
        return List.of(
                Route.of("POST", "/import/{noun}", doc, this::importRows).needs(RequiredAccess.noun(READ, WRITE)));
    }

    private Reply importRows(Call call) {
        var noun = context.noun(call.variable("noun"));
        var body = call.json(context.settings().limits().batchBytes());
        var rows = rows(body);
        var source = new RowImporter.Source(name(body), call.by(), call.traceparent(), dryRun(body));
        var outcomes = new ArrayList<CompletableFuture<ObjectNode>>(rows.size());
        for (var row : rows) {
            outcomes.add(CompletableFuture.supplyAsync(() -> outcome(noun, row, source), THREADS));
        }
        return Reply.json(200, Views.list(outcomes, null, Futures::await));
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

    private ObjectNode outcome(NounModel noun, JsonNode row, RowImporter.Source source) {
        try {
            return importer.importRow(noun, row, source);
        } catch (Refusal refusal) {
            var refused = refused(row, refusal);
            var errors = refused.putArray("errors");
            refusal.problems()
                    .forEach(one ->
                            errors.addObject().put("pointer", one.pointer()).put("detail", one.detail()));
            return refused;
        } catch (KontorException refusal) {
            return refused(row, refusal);
        }
    }

    private static ObjectNode refused(JsonNode row, KontorException refusal) {
        return Json.object()
                .put("id", row.path("id").asText(null))
                .put("outcome", "refused")
                .put("code", refusal.code())
                .put("detail", refusal.getMessage());
    }
}

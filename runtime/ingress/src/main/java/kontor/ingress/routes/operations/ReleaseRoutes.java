package kontor.ingress.routes.operations;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.Views;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.release.Inventory;

/** {@code /releases} for people, and {@code /inventory} for {@code kontor check} and {@code kontor export --runs}. */
public final class ReleaseRoutes {
    private final ApiContext context;
    private final Inventory inventory;
    private final Supplier<List<String>> problems;

    public ReleaseRoutes(ApiContext context, Inventory inventory, Supplier<List<String>> problems) {
        this.context = context;
        this.inventory = inventory;
        this.problems = problems;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/releases", "The stored releases, newest first", "Releases", _ -> releases())
                        .needs(RequiredAccess.READ_ALL),
                Route.get(
                                "/inventory",
                                "The store's releases, nouns and open runs, for kontor check",
                                "AnyObject",
                                _ -> overview())
                        .needs(RequiredAccess.READ_ALL),
                Route.get(
                                "/inventory/releases/{id}",
                                "The nouns, verbs and rules of a release",
                                "AnyObject",
                                call -> json(inventory.manifest(call.variable("id"))))
                        .needs(RequiredAccess.READ_ALL),
                Route.get(
                                "/inventory/runs/{id}",
                                "The open runs of a rule, as they are recorded",
                                "AnyObject",
                                call -> json(inventory.runs(
                                        call.variable("id"), call.query().text("cursor"))),
                                "cursor")
                        .needs(RequiredAccess.READ_ALL),
                Route.get(
                                "/inventory/rows/{id}",
                                "The rows of a table, as they are stored",
                                "AnyObject",
                                call -> json(inventory.rows(
                                        call.variable("id"), call.query().text("cursor"))),
                                "cursor")
                        .needs(RequiredAccess.READ_ALL));
    }

    private static Reply json(Object value) {
        return Reply.json(200, Wire.tree(value));
    }

    private Reply overview() {
        return json(Map.of(
                "catalog",
                inventory.catalog(),
                "nouns",
                inventory.nouns(),
                "openRuns",
                inventory.openRuns(),
                "configured",
                inventory.configured()));
    }

    private Reply releases() {
        var catalog = inventory.catalog();
        var body = Views.list(catalog.releases().reversed(), null, release -> {
            var view = Json.object()
                    .put("id", release.id())
                    .put("deployedAt", Views.time(release.deployedAt()))
                    .put("unusedSince", Views.time(release.unusedSince()));
            var jars = view.putArray("jars");
            release.jars()
                    .forEach(jar -> jars.addObject()
                            .put("name", jar.name())
                            .put("sha256", jar.hash())
                            .put("bytes", jar.bytes()));
            return view;
        });
        body.put("running", context.model().release()).set("report", Json.of(catalog.report()));
        return Reply.json(200, body.set("problems", Json.of(problems.get())));
    }
}

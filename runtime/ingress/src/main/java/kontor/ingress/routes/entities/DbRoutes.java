package kontor.ingress.routes.entities;

import static kontor.kernel.access.Permission.Operation.READ;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import java.util.ArrayList;
import java.util.List;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.ModelBodies.Rows;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Permission.Scope;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Futures;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads under {@code /db}: nouns, rows, and one entity in its current or an earlier version. */
public final class DbRoutes {
    private final ApiContext context;
    private final EntityVersions versions;

    @Schema(name = "Nouns")
    record Nouns(List<NounView> items, @Nullable String cursor) {}

    record NounView(
            String noun, String business, boolean builtIn, List<Field> fields, List<String> verbs, long count) {}

    record Field(String name, String type, boolean indexed) {}

    @Schema(name = "Count", required = true)
    record Count(long count) {}

    public DbRoutes(ApiContext context, EntityVersions versions) {
        this.context = context;
        this.versions = versions;
    }

    public List<Route> routes() {
        var longRows = new Route.Doc(
                "Rows that match a condition which is too long for an address",
                List.of("sort", "limit", "cursor"),
                Condition.class,
                200,
                Rows.class);
        var longCount = new Route.Doc(
                "The number of rows that match such a condition", List.of(), Condition.class, 200, Count.class);
        return List.of(
                Route.of("POST", "/db/{noun}/query", longRows, this::rows).needs(RequiredAccess.noun(READ)),
                Route.of("POST", "/db/{noun}/count", longCount, this::count).needs(RequiredAccess.noun(READ)),
                Route.get("/db", "The nouns with their fields", Nouns.class, this::nouns)
                        .needs(RequiredAccess.READ_SOME_NOUN),
                Route.get("/db/{noun}", "Rows that match", Rows.class, this::rows, "where", "sort", "limit", "cursor")
                        .needs(RequiredAccess.noun(READ)),
                Route.get("/db/{noun}/count", "The number of matching rows", Count.class, this::count, "where")
                        .needs(RequiredAccess.noun(READ)),
                Route.get(
                                "/db/{noun}/{id}",
                                "An entity, current or as of a version or time",
                                Row.class,
                                this::one,
                                "version",
                                "at")
                        .needs(RequiredAccess.noun(READ)),
                Route.get("/db/{noun}/id/{id}", "An entity, whatever its id", Row.class, this::one, "version", "at")
                        .needs(RequiredAccess.noun(READ)));
    }

    // --- nouns

    private Reply nouns(Call call) {
        var nouns = BuiltIns.nouns(context.model()).stream()
                .filter(noun -> call.rights().has(Permission.noun(READ, noun.name())))
                .toList();
        var counts = nouns.stream()
                .map(noun -> context.store().count(noun.name(), Filter.EVERY))
                .toList();
        var items = new ArrayList<NounView>();
        for (var noun : nouns) {
            items.add(noun(noun, call, Futures.await(counts.get(items.size()))));
        }
        return Reply.json(200, new Nouns(items, null));
    }

    private NounView noun(NounModel noun, Call call, long count) {
        var fields = noun.shape().fields().stream()
                .map(field -> new Field(field.name(), field.shape().word(), isIndexed(field)));
        var verbs = context.model().verbs().stream()
                .filter(VerbModel::external)
                .map(VerbModel::name)
                .filter(name ->
                        name.startsWith(noun.name() + ".") && call.rights().knows(Scope.VERB, name))
                .sorted();
        return new NounView(noun.name(), noun.business(), BuiltIns.has(noun), fields.toList(), verbs.toList(), count);
    }

    private static boolean isIndexed(FieldShape field) {
        return field.indexed() || field.name().equals("id");
    }

    // --- rows

    private Reply rows(Call call) {
        var noun = context.noun(call.variable("noun"));
        var query = call.query();
        var sorts = Filters.sorts(query.text("sort"), noun);
        var cursors = new ShortCursors(sorts, (id, version) -> at(noun, id, version));
        var page = Futures.await(context.store()
                .rows(noun.name(), condition(call, noun), sorts, query.limit(), cursors.expand(query.text("cursor"))));
        var rows = page.items().stream().map(row -> Row.of(row.id(), row.entity()));
        return Reply.json(200, new Rows(rows.toList(), cursors.shorten(page)));
    }

    // The newest version is the stored row; an older one is folded from the history.
    private EntityState at(NounModel noun, String id, long version) {
        var now = context.entity(noun, id);
        return now.exists() && now.version() == version
                ? now
                : versions.at(noun, id, version).orElse(EntityState.NONE);
    }

    private Reply count(Call call) {
        var noun = context.noun(call.variable("noun"));
        long count = Futures.await(context.store().count(noun.name(), condition(call, noun)));
        return Reply.json(200, new Count(count));
    }

    @Schema(name = "Condition", required = true)
    record Condition(JsonNode where) {}

    private Filter condition(Call call, NounModel noun) {
        if (!call.method().equals("POST")) {
            return where(call, noun);
        }
        var body = call.json(context.settings().limits().batchBytes());
        if (!body.has("where") || body.size() > 1) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    "",
                    "expected only a condition, as {\"where\":{\"status\":\"trial\"}}; sort, limit and cursor are parameters");
        }
        return Filters.parse(body.get("where"), noun);
    }

    /** Parses the parameter {@code where}; without it, every row matches. */
    public static Filter where(Call call, NounModel noun) {
        var where = call.query().json("where");
        return where == null ? Filter.EVERY : Filters.parse(where, noun);
    }

    // --- one entity

    private Reply one(Call call) {
        var noun = context.noun(call.variable("noun"));
        var id = call.variable("id");
        var version = call.query().number("version", 1);
        var at = call.query().instant("at");
        if (version != null && at != null) {
            throw new KontorException(Code.INVALID_PARAMETER, "version and at are both given; give one of the two");
        }
        if (version != null) {
            return row(
                    id, versions.at(noun, id, version).orElseThrow(() -> absent(noun, id, " at version " + version)));
        }
        if (at != null) {
            return row(id, versions.at(noun, id, at).orElseThrow(() -> absent(noun, id, " at " + at)));
        }
        return now(noun, id);
    }

    private Reply now(NounModel noun, String id) {
        var entity = context.entity(noun, id);
        if (entity.exists()) {
            return row(id, entity);
        }
        if (entity.version() == 0) {
            throw absent(noun, id, "");
        }
        return Problems.ofDeleted(
                noun.name() + " '" + id + "' was deleted; its history and ?version remain", entity.version());
    }

    private static Reply row(String id, EntityState entity) {
        return row(200, Row.of(id, entity));
    }

    /** Returns a row with its version as the ETag. */
    static Reply row(int status, Row row) {
        return Reply.json(status, row).with(HeaderNames.ETAG, "\"" + row.version() + "\"");
    }

    private static KontorException absent(NounModel noun, String id, String when) {
        return new KontorException(Code.NOT_FOUND, "there is no " + noun.name() + " '" + id + "'" + when);
    }
}

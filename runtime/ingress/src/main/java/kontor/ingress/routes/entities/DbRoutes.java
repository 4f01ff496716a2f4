package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.ModelBodies.Rows;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Preconditions;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.VisibleRows;
import kontor.ingress.routes.live.LiveRead;
import kontor.ingress.routes.live.LiveRoutes;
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
    private final LiveRoutes live;

    @Schema(name = "Nouns")
    record Nouns(List<NounView> items, @Nullable String cursor) {}

    record NounView(
            String noun, String business, boolean builtIn, List<Field> fields, List<String> verbs, long count) {}

    record Field(String name, String type, boolean indexed) {}

    @Schema(name = "Count", required = true)
    record Count(long count) {}

    public DbRoutes(ApiContext context, LiveRoutes live) {
        this.context = context;
        this.live = live;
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
                Route.of("POST", "/db/{noun}/query", longRows, this::rows).needs(RequiredAccess.READ_ROWS),
                Route.of("POST", "/db/{noun}/count", longCount, this::count).needs(RequiredAccess.READ_ROWS),
                Route.get("/db", "The nouns with their fields", Nouns.class, this::nouns)
                        .needs(RequiredAccess.READ_SOME_NOUN),
                Route.get("/db/{noun}", "Rows that match", Rows.class, this::rows, "where", "sort", "limit", "cursor")
                        .needs(RequiredAccess.READ_ROWS),
                Route.get("/db/{noun}/count", "The number of matching rows", Count.class, this::count, "where")
                        .needs(RequiredAccess.READ_ROWS),
                Route.get(
                                "/db/{noun}/{id}",
                                "An entity, current or as of a version or time",
                                Row.class,
                                this::one,
                                "version",
                                "at")
                        .needs(RequiredAccess.READ_ROWS),
                Route.get("/db/{noun}/id/{id}", "An entity, whatever its id", Row.class, this::one, "version", "at")
                        .needs(RequiredAccess.READ_ROWS));
    }

    // --- nouns

    private Reply nouns(Call call) {
        var nouns = BuiltIns.nouns(context.model()).stream()
                .filter(noun -> call.rights().seesRows(noun.name()))
                .map(noun -> context.rows(call, noun))
                .toList();
        var counts = nouns.stream().map(rows -> rows.count(Filter.EVERY)).toList();
        var items = new ArrayList<NounView>();
        for (var rows : nouns) {
            items.add(noun(rows.noun(), call, Futures.await(counts.get(items.size()))));
        }
        return Reply.json(200, new Nouns(items, null));
    }

    private NounView noun(NounModel noun, Call call, long count) {
        var fields = noun.shape().fields().stream()
                .map(field -> new Field(field.name(), field.shape().word(), isIndexed(noun, field)));
        var verbs = context.model().verbs().stream()
                .filter(VerbModel::external)
                .map(VerbModel::name)
                .filter(name -> name.startsWith(noun.name() + ".")
                        && (call.rights().knows(Scope.VERB, name)
                                || call.rights().maySend(name)))
                .sorted();
        return new NounView(noun.name(), noun.business(), BuiltIns.has(noun), fields.toList(), verbs.toList(), count);
    }

    private static boolean isIndexed(NounModel noun, FieldShape field) {
        return noun.leadsIndex(field) || field.name().equals("id");
    }

    // --- rows

    private Reply rows(Call call) {
        var rows = context.rows(call);
        var query = call.query();
        var sorts = Filters.sorts(query.text("sort"), rows.noun());
        var where = condition(call, rows.noun());
        int limit = query.limit();
        var cursors =
                new ShortCursors(sorts, (id, version) -> rows.at(id, version).orElse(EntityState.NONE));
        var cursor = cursors.expand(query.text("cursor"));
        return live.answer(
                call, () -> LiveRead.ofRows(rows.scope(), where, Arrays.asList(sorts, limit, cursor)), () -> {
                    var page = rows.rows(where, sorts, limit, cursor);
                    var items = page.items().stream().map(row -> Row.of(row.id(), row.entity()));
                    return Reply.json(200, new Rows(items.toList(), cursors.shorten(page)));
                });
    }

    private Reply count(Call call) {
        var rows = context.rows(call);
        var where = condition(call, rows.noun());
        return live.answer(
                call,
                () -> LiveRead.ofRows(rows.scope(), where, List.of("count")),
                () -> Reply.json(200, new Count(Futures.await(rows.count(where)))));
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
        var rows = context.rows(call);
        var id = call.variable("id");
        var version = call.query().number("version", 1);
        var at = call.query().instant("at");
        if (version != null && at != null) {
            throw new KontorException(Code.INVALID_PARAMETER, "version and at are both given; give one of the two");
        }
        return live.answer(
                call,
                () -> LiveRead.ofEntity(rows.scope(), id, Arrays.asList(version, at)),
                () -> one(rows, id, version, at));
    }

    private static Reply one(VisibleRows rows, String id, @Nullable Long version, @Nullable Instant at) {
        var noun = rows.noun();
        if (version != null) {
            return earlier(
                    rows, id, rows.at(id, version).orElseThrow(() -> absent(noun, id, " at version " + version)));
        }
        if (at != null) {
            return earlier(rows, id, rows.at(id, at).orElseThrow(() -> absent(noun, id, " at " + at)));
        }
        var entity = rows.entity(id);
        if (entity.exists()) {
            return row(id, entity);
        }
        if (entity.version() == 0) {
            throw absent(noun, id, "");
        }
        return Problems.ofDeleted(
                noun.name() + " '" + id + "' was deleted; its history and ?version remain", entity.version());
    }

    private static Reply earlier(VisibleRows rows, String id, EntityState entity) {
        return Preconditions.tagged(entity.version(), Row.of(id, entity).with(rows.asWritten(id, entity)));
    }

    private static Reply row(String id, EntityState entity) {
        return Preconditions.tagged(entity.version(), Row.of(id, entity));
    }

    /** Returns the reply to a write. Its ETag is the version alone, which no read confirms. */
    static Reply row(int status, Row row) {
        return Reply.json(status, row).with(HeaderNames.ETAG, "\"" + row.version() + "\"");
    }

    private static KontorException absent(NounModel noun, String id, String when) {
        return new KontorException(Code.NOT_FOUND, "there is no " + noun.name() + " '" + id + "'" + when);
    }
}

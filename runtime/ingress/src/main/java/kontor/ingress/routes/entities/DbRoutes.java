package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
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
import kontor.ingress.routes.live.ParsedRead;
import kontor.ingress.routes.references.Expansion;
import kontor.ingress.routes.references.RowCondition;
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
                List.of("sort", "limit", "cursor", "expand"),
                Condition.class,
                200,
                Rows.class);
        var longCount = new Route.Doc(
                "The number of rows that match such a condition", List.of(), Condition.class, 200, Count.class);
        return List.of(
                Route.of("POST", "/db/{noun}/query", longRows, live.handler(this::rows))
                        .needs(RequiredAccess.READ_ROWS),
                Route.of("POST", "/db/{noun}/count", longCount, live.handler(this::count))
                        .needs(RequiredAccess.READ_ROWS),
                Route.get("/db", "The nouns with their fields", Nouns.class, this::nouns)
                        .needs(RequiredAccess.READ_SOME_NOUN),
                Route.get(
                                "/db/{noun}",
                                "Rows that match",
                                Rows.class,
                                live.handler(this::rows),
                                "where",
                                "sort",
                                "limit",
                                "cursor",
                                "expand")
                        .needs(RequiredAccess.READ_ROWS),
                Route.get(
                                "/db/{noun}/count",
                                "The number of matching rows",
                                Count.class,
                                live.handler(this::count),
                                "where")
                        .needs(RequiredAccess.READ_ROWS),
                Route.get(
                                "/db/{noun}/{id}",
                                "An entity, current or as of a version or time",
                                Row.class,
                                live.handler(this::one),
                                "version",
                                "at",
                                "expand")
                        .needs(RequiredAccess.READ_ROWS),
                Route.get(
                                "/db/{noun}/id/{id}",
                                "An entity, whatever its id",
                                Row.class,
                                live.handler(this::one),
                                "version",
                                "at",
                                "expand")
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

    private ParsedRead rows(Call call) {
        var rows = context.rows(call);
        var query = call.query();
        var sorts = Filters.sorts(query.text("sort"), rows.noun());
        var where = condition(call, rows);
        var expansion = Expansion.of(context, call, rows);
        int limit = query.limit();
        var cursors =
                new ShortCursors(sorts, (id, version) -> rows.at(id, version).orElse(EntityState.NONE));
        var cursor = cursors.expand(query.text("cursor"));
        return new ParsedRead(() -> expansion.describe(where.describe(Arrays.asList(sorts, limit, cursor))), watch -> {
            var page = rows.rows(where.resolve(watch), sorts, limit, cursor);
            var items = page.items().stream().map(row -> Row.of(row.id(), row.entity()));
            return Reply.json(200, new Rows(expansion.apply(items.toList(), watch), cursors.shorten(page)));
        });
    }

    private ParsedRead count(Call call) {
        var rows = context.rows(call);
        var where = condition(call, rows);
        return new ParsedRead(
                () -> where.describe("count"),
                watch -> Reply.json(200, new Count(Futures.await(rows.count(where.resolve(watch))))));
    }

    @Schema(name = "Condition", required = true)
    record Condition(JsonNode where) {}

    private RowCondition condition(Call call, VisibleRows rows) {
        if (!call.method().equals("POST")) {
            return RowCondition.of(context, call, rows);
        }
        var body = call.json(context.settings().limits().batchBytes());
        if (!body.has("where") || body.size() > 1) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    "",
                    "expected only a condition, as {\"where\":{\"status\":\"trial\"}}; sort, limit and cursor are parameters");
        }
        return RowCondition.of(context, call, rows, body.get("where"));
    }

    // --- one entity

    private ParsedRead one(Call call) {
        var rows = context.rows(call);
        var id = call.variable("id");
        var version = call.query().number("version", 1);
        var at = call.query().instant("at");
        if (version != null && at != null) {
            throw new KontorException(Code.INVALID_PARAMETER, "version and at are both given; give one of the two");
        }
        var expansion = Expansion.of(context, call, rows);
        if (!expansion.isEmpty() && (version != null || at != null)) {
            throw new KontorException(
                    Code.INVALID_EXPANSION,
                    "expand adds today's rows, which do not belong to an earlier version; read the referenced entity with at");
        }
        return new ParsedRead(
                () -> expansion.describe(LiveRead.ofEntity(rows.scope(), id, Arrays.asList(version, at))),
                watch -> one(
                        rows,
                        id,
                        version,
                        at,
                        row -> expansion.apply(List.of(row), watch).getFirst()));
    }

    private static Reply one(
            VisibleRows rows, String id, @Nullable Long version, @Nullable Instant at, UnaryOperator<Row> expanded) {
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
            return Preconditions.tagged(entity.version(), expanded.apply(Row.of(id, entity)));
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

    /** Returns the reply to a write. Its ETag is the version alone, which no read confirms. */
    static Reply row(int status, Row row) {
        return Reply.json(status, row).with(HeaderNames.ETAG, "\"" + row.version() + "\"");
    }

    private static KontorException absent(NounModel noun, String id, String when) {
        return new KontorException(Code.NOT_FOUND, "there is no " + noun.name() + " '" + id + "'" + when);
    }
}

package kontor.ingress.routes.tables;

import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.QueryString;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.http.UrlPaths;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.VisibleRows;
import kontor.ingress.routes.live.Evaluation;
import kontor.ingress.routes.live.LiveRoutes;
import kontor.ingress.routes.live.ParsedRead;
import kontor.ingress.routes.references.ReferenceField;
import kontor.ingress.routes.references.RowCondition;
import kontor.kernel.access.Permission;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.policy.RowScope;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.node.transfer.WorkbookExport;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads all matching rows of a noun, as sums or as a workbook, and describes a noun for tables and forms. */
public final class TableRoutes {
    private static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private final ApiContext context;
    private final LiveRoutes live;

    @Schema(name = "Layout", required = true)
    record Layout(
            @Schema("The JSON Schema of the noun's record") ObjectNode schema,

            @Schema("By dotted field, the noun that it refers to, if the caller may read that")
            Map<String, String> references,

            boolean mayCreate,

            @Schema("Whether the caller may change some rows or, with the parameter entity, that row")
            boolean mayChange,

            @Schema("Whether a policy restricts the caller to some rows or fields") @Omitted @Nullable
            Boolean restricted,

            @Schema("The JSON Schema of the fields that a policy lets the caller write") @Omitted @Nullable
            ObjectNode writable) {}

    public TableRoutes(ApiContext context, LiveRoutes live) {
        this.live = live;
        this.context = context;
    }

    public List<Route> routes() {
        var routes = new ArrayList<Route>();
        routes.add(
                Route.get("/layouts/{noun}", "A noun's fields and references", Layout.class, this::layout, "entity"));
        var sums = new Route.Doc(
                "Counts and sums of the matching rows, by currency",
                List.of("where", "sum", "by", "over", "per", "zone", "cross"),
                null,
                200,
                Sums.Result.class);
        routes.add(Route.of("GET", "/sums/{noun}", sums, live.handler(this::sums)));
        var workbook = new Route.Doc(
                "The matching rows as an .xlsx file", List.of("where", "sort", "columns"), null, 200, null);
        routes.add(Route.of("GET", "/workbooks/{noun}", workbook, this::workbook));
        return routes.stream()
                .map(route -> route.needs(RequiredAccess.READ_ROWS))
                .toList();
    }

    private Reply layout(Call call) {
        var visible = context.rows(call);
        var noun = visible.noun();
        var references = new LinkedHashMap<String, String>();
        for (var field : ReferenceField.of(context.model(), noun)) {
            if (call.rights().seesRows(field.target().name())) {
                references.put(field.path(), field.target().name());
            }
        }
        var writes = call.rights().has(Permission.noun(WRITE, noun.name()));
        var grants = call.rights().grants();
        var stored = visible.scope().stored();
        var id = call.query().text("entity");
        var changeable =
                id == null ? grants.writable(stored) : grants.writable(stored).of(id, context.entity(stored, id));
        var writable = id == null && grants.creates(noun.name()) ? RowScope.whole(stored) : changeable;
        return Reply.json(
                200,
                new Layout(
                        JsonSchema.forApi(noun.shape()),
                        references,
                        writes || grants.creates(noun.name()),
                        writes || !changeable.isEmpty(),
                        visible.scope().isWhole() ? null : true,
                        writes || writable.isEmpty()
                                ? null
                                : JsonSchema.forApi(writable.noun().shape())));
    }

    private ParsedRead sums(Call call) {
        var visible = context.rows(call);
        var query = call.query();
        var per = Objects.requireNonNullElse(query.choice("per", Sums.Period.class), Sums.Period.MONTH);
        var noun = visible.noun();
        var asked = new Sums.Asked(
                query.names("sum"),
                query.names("by"),
                query.text("over"),
                per,
                zone(query.text("zone")),
                query.flag("cross"));
        var checked = new Sums(noun, asked);
        var where = RowCondition.of(context, call, visible);
        return new ParsedRead(() -> where.describe(asked), watch -> {
            var filter = where.resolve(watch);
            var sums = visible.total(filter, checked.grouping(), checked.breakdown(), () -> new Sums(noun, asked));
            return Reply.json(200, sums.result(visible.leftOut(filter, checked.grouping(), checked.breakdown())));
        });
    }

    private static ZoneId zone(@Nullable String name) {
        try {
            return name == null ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new KontorException(
                    Code.INVALID_PARAMETER, "zone is '" + name + "'; expected a time zone, such as Europe/Zurich");
        }
    }

    private Reply workbook(Call call) {
        var visible = context.rows(call);
        var noun = visible.noun();
        var columns = columns(noun, call.query().text("columns"));
        var where = RowCondition.of(context, call, visible).resolve(Evaluation.Watch.NONE);
        long count = Futures.await(visible.count(where));
        if (count > WorkbookExport.MAX_ROWS) {
            throw new KontorException(
                    Code.TOO_MANY_ROWS_TO_DOWNLOAD,
                    count + " rows match, and a sheet holds " + WorkbookExport.MAX_ROWS
                            + "; narrow the condition, or use ./kontor export --csv");
        }
        var rows = rows(call, visible, where, row -> cells(noun, row, columns));
        var shape = new Shape.Struct(Object.class, columns, false);
        return Reply.streamed(WORKBOOK, out -> WorkbookExport.writeAll(noun.name(), shape, rows, out))
                .with(
                        HeaderNames.CONTENT_DISPOSITION,
                        "attachment; filename*=UTF-8''" + UrlPaths.encode(noun.name()) + ".xlsx");
    }

    private static List<FieldShape> columns(NounModel noun, @Nullable String names) {
        return names == null
                ? noun.shape().fields()
                : Stream.of(names.split(",", -1))
                        .map(String::strip)
                        .distinct()
                        .map(name -> FieldShape.plain(name, Sums.shape(noun, name), false))
                        .toList();
    }

    private static JsonNode cells(NounModel noun, EntityRow row, List<FieldShape> columns) {
        var cells = Json.object().put("id", row.id());
        columns.forEach(
                column -> cells.set(column.name(), Matching.stored(noun, row.entity(), row.id(), column.name())));
        return cells;
    }

    /** Returns the matching rows. The first page is read at once, so that a refusal precedes the reply. */
    private static <T> Iterator<T> rows(Call call, VisibleRows visible, Filter where, Function<EntityRow, T> as) {
        var noun = visible.noun();
        var sorts = Filters.sorts(call.query().text("sort"), noun);
        return new Iterator<>() {
            private Iterator<EntityRow> page = Collections.emptyIterator();
            private @Nullable String cursor;

            {
                read();
            }

            private void read() {
                var next = visible.rows(where, sorts, QueryString.MAX_LIMIT, cursor);
                page = next.items().iterator();
                cursor = next.cursor();
            }

            @Override
            public boolean hasNext() {
                while (!page.hasNext() && cursor != null) {
                    read();
                }
                return page.hasNext();
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return as.apply(page.next());
            }
        };
    }
}

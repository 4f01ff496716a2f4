package kontor.store.sql;

import static kontor.testkit.contract.StoreFixtures.THING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.text.TimeText;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import org.jspecify.annotations.Nullable;

/**
 * The contract's things in PostgreSQL. A simple field has a column of a native type; text is {@code bytea}, because PostgreSQL's text
 * cannot hold U+0000. PostgreSQL cannot call the kernel, so {@code _keys} has a {@code jsonb} key for every path, and {@code _values} the
 * JSON at that path. Keys are bound as text without a type.
 */
final class PostgresDialect implements Dialect {
    private static final List<Typed> COLUMNS = Stream.concat(
                    Stream.of("id", "version", "createdAt", "updatedAt"),
                    THING.fields().stream().map(FieldShape::name))
            .distinct()
            .map(field -> new Typed(field, Filters.shape(THING, field)))
            .filter(column -> column.type() != null)
            .toList();

    private record Typed(String field, Shape shape) implements Column {
        @Nullable
        String type() {
            return switch (shape) {
                case Shape.Text _, Shape.Choice _ -> "bytea";
                case Shape.Whole _ -> "bigint";
                case Shape.Bool _ -> "boolean";
                case Shape.Decimal _, Shape.Floating _, Shape.Time _ -> "numeric";
                default -> null;
            };
        }

        @Override
        public String comparable() {
            return '"' + field + '"';
        }

        @Override
        public @Nullable Object key(JsonNode value) {
            if (value.isNull()) {
                return null;
            }
            var key = jsonKey(shape, value);
            return key.isTextual() ? "\\x" + key.textValue().replace(" ", "") : key.asText();
        }
    }

    static String create() {
        return "CREATE TEMPORARY TABLE thing(_row bigserial, _deleted int, _keys jsonb, _values jsonb"
                + COLUMNS.stream()
                        .map(column -> ", " + column.comparable() + " " + column.type())
                        .collect(Collectors.joining())
                + ")";
    }

    /** Returns the statement that replaces an entity's row. */
    Sql put(String id, EntityState entity) {
        var keys = Json.object();
        var values = Json.object();
        THING.fields().forEach(field -> add(field.name(), Matching.value(entity, id, field.name()), keys, values));
        COLUMNS.forEach(column -> add(column.field(), Matching.value(entity, id, column.field()), keys, values));
        var row = new ArrayList<Object>(List.of(entity.exists() ? 0L : 1L, Json.text(keys), Json.text(values)));
        COLUMNS.forEach(column -> row.add(column.key(Matching.value(entity, id, column.field()))));
        return Sql.of(
                "DELETE FROM thing WHERE id = ",
                Sql.value(column("id").key(Json.of(id))),
                "; INSERT INTO thing(_deleted, _keys, _values, ",
                COLUMNS.stream().map(Typed::comparable).collect(Collectors.joining(", ")),
                ") VALUES",
                Sql.list(row));
    }

    private static void add(String path, JsonNode value, ObjectNode keys, ObjectNode values) {
        if (!value.isNull()) {
            keys.set(path, jsonKey(Filters.shape(THING, path), value));
            values.put(path, Json.text(value));
            value.properties().forEach(member -> add(path + "." + member.getKey(), member.getValue(), keys, values));
        }
    }

    // Times become numbers, and text its bytes in hexadecimal, with spaces so that a search cannot match half of one.
    private static JsonNode jsonKey(@Nullable Shape shape, JsonNode value) {
        if (value.isContainerNode()) {
            var key = Json.object().put("literal", literal(value));
            var members = key.putArray("members");
            if (value.isArray()) {
                value.forEach(one -> members.add(jsonKey(shape instanceof Shape.ListOf(var of) ? of : null, one)));
            }
            return key;
        }
        if (!value.isTextual()) {
            return value;
        }
        return shape instanceof Shape.Time(var type)
                ? Json.of(seconds(TimeText.parse(value.textValue(), type)))
                : Json.of(HexFormat.of()
                        .withPrefix(" ")
                        .formatHex(value.textValue().getBytes(StandardCharsets.UTF_8)));
    }

    // The same for lists and records that Jackson finds equal: 1.10 is 1.1, but 1.0 is not 1.
    private static String literal(JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream()
                    .map(member -> member.getKey() + ":" + literal(member.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value.isArray()) {
            return value.valueStream().map(PostgresDialect::literal).collect(Collectors.joining(",", "[", "]"));
        }
        return value.isNumber() ? value.numberType() + Matching.text(null, value) : Json.text(value);
    }

    private static BigDecimal seconds(Object time) {
        return switch (time) {
            case Duration span -> BigDecimal.valueOf(span.getSeconds()).add(BigDecimal.valueOf(span.getNano(), 9));
            case Instant at -> seconds(Duration.ofSeconds(at.getEpochSecond(), at.getNano()));
            case OffsetDateTime at -> seconds(at.toInstant());
            case LocalDate day -> seconds(Duration.ofDays(day.toEpochDay()));
            default -> throw new IllegalArgumentException("no thing has a " + time.getClass());
        };
    }

    @Override
    public String table() {
        return "thing";
    }

    @Override
    public @Nullable Column column(String path) {
        return COLUMNS.stream()
                .filter(one -> one.field().equals(path))
                .findAny()
                .orElse(null);
    }

    @Override
    public Sql test(Filter.Compare compare) {
        var stored = sortKey(compare.field());
        var shape = Filters.shape(THING, compare.field());
        var value = compare.value();
        var test = switch (compare.operator()) {
            case EQ, NE -> equal(stored, shape, value);
            case IN, NIN ->
                value.valueStream()
                        .map(member -> equal(stored, shape, member))
                        .reduce(Sql.of("FALSE"), (a, b) -> Sql.of(a, " OR ", b));
            case GT -> ordered(stored, " > ", jsonKey(shape, value));
            case GTE -> ordered(stored, " >= ", jsonKey(shape, value));
            case LT -> ordered(stored, " < ", jsonKey(shape, value));
            case LTE -> ordered(stored, " <= ", jsonKey(shape, value));
            case EXISTS -> is(stored, null, !value.booleanValue());
            case STARTS_WITH -> search(stored, value, " = 1");
            case CONTAINS ->
                Sql.of(
                        stored,
                        " -> 'members' @> ",
                        jsonb(Json.of(List.of(jsonKey(shape instanceof Shape.ListOf(var of) ? of : null, value)))),
                        " OR ",
                        search(stored, value, " > 0"));
        };
        return switch (compare.operator()) {
            case NE, NIN -> Sql.of("((", test, ") IS NOT TRUE)");
            default -> Sql.of("((", test, ") IS TRUE)");
        };
    }

    private static Sql jsonb(JsonNode key) {
        return Sql.of(Sql.value(Json.text(key)), "::jsonb");
    }

    private Sql equal(Sql stored, @Nullable Shape shape, JsonNode value) {
        return is(stored, value.isNull() ? null : Json.text(jsonKey(shape, value)), true);
    }

    private static Sql ordered(Sql stored, String sign, JsonNode key) {
        var type = key.isNumber() ? "'number'" : key.isTextual() ? "'string'" : "NULL";
        return Sql.of("jsonb_typeof(", stored, ") = ", type, " AND ", stored, sign, jsonb(key));
    }

    private static Sql search(Sql stored, JsonNode text, String position) {
        var key = text.isTextual() ? jsonKey(null, text).textValue() : null;
        return Sql.of(
                "jsonb_typeof(",
                stored,
                ") = 'string' AND strpos(",
                stored,
                " #>> '{}', ",
                Sql.value(key),
                ")",
                position);
    }

    @Override
    public Sql sortKey(String path) {
        return Sql.of("(_keys -> ", Sql.value(path), "::text)");
    }

    @Override
    public Selected selected(String path) {
        return new Selected(
                Sql.of("_values ->> ", Sql.value(path), "::text"),
                json -> json == null ? NullNode.getInstance() : Json.parseOwn(json.toString()));
    }

    @Override
    public String constant(boolean holds) {
        return holds ? "TRUE" : "FALSE";
    }

    // IS NOT DISTINCT FROM would not use an index.
    @Override
    public Sql is(Sql expression, @Nullable Object key, boolean same) {
        var is = key == null
                ? Sql.of(expression, " IS NULL")
                : Sql.of(expression, " IS NOT NULL AND ", expression, " = ", Sql.value(key));
        return Sql.of(same ? "(" : "NOT (", is, ")");
    }

    @Override
    public Sql contains(String column, Object key) {
        return Sql.of("position(", Sql.value(key), " IN ", column, ") > 0");
    }

    @Override
    public String direction(boolean descending) {
        return descending ? " DESC NULLS LAST" : " NULLS FIRST";
    }
}

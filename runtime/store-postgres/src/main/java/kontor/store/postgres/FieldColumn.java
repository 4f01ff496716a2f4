package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.backend.Columns;
import kontor.kernel.backend.Cursors;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.where.RowOrder;
import kontor.store.sql.DecimalKey;
import kontor.store.sql.Dialect;
import kontor.store.sql.StoredNumbers;
import org.jspecify.annotations.Nullable;

/**
 * The column of a field in its noun's table. A kind that PostgreSQL cannot both keep exactly and compare as the kernel does has a second
 * column, with the key.
 *
 * @param storedField the field's name in {@code noun_column} and in claims, which a rename does not change
 */
record FieldColumn(String field, String storedField, Shape shape, Kind kind, String name) implements Dialect.Column {
    /** How values are stored: the types of the column and of its key. */
    enum Kind {
        TEXT("text", null),
        WHOLE("bigint", null),
        BOOL("boolean", null),
        /** With a {@link DecimalKey}, because {@code numeric} lacks the range of Java's decimals. */
        DECIMAL("text", "text"),
        /** With the key of {@link Times}. */
        TIME("text", "numeric"),
        /** With {@link JsonKeys}. */
        JSON("text", "jsonb"),
        /** The times that every entity has. */
        INSTANT("numeric", null);

        final String type;
        final @Nullable String keyType;

        Kind(String type, @Nullable String keyType) {
            this.type = type;
            this.keyType = keyType;
        }

        static Kind of(Shape shape) {
            return switch (shape) {
                case Shape.Text _, Shape.Choice _ -> TEXT;
                case Shape.Whole _ -> WHOLE;
                case Shape.Bool _ -> BOOL;
                case Shape.Decimal _, Shape.Floating _ -> DECIMAL;
                case Shape.Time _ -> TIME;
                case Shape.ListOf _, Shape.MapOf _, Shape.Struct _, Shape.Any _ -> JSON;
            };
        }

        /** Returns the kind as it is recorded. Keys depend on the types of a shape's times, so other times need another column. */
        static String recorded(Shape shape) {
            var times = JsonKeys.times(shape);
            return of(shape) + (times.isEmpty() ? "" : ":" + Bodies.digest(times));
        }

        static Kind ofRecorded(String kind) {
            return valueOf(Columns.plainKind(kind).split(":", 2)[0]);
        }
    }

    String quoted() {
        return '"' + name + '"';
    }

    @Override
    public String comparable() {
        return kind.keyType == null ? quoted() : '"' + name + "#\"";
    }

    String comparableType() {
        return Objects.requireNonNullElse(kind.keyType, kind.type);
    }

    /** Returns the types of its one or two columns, by their quoted names. */
    Map<String, String> types() {
        var types = new LinkedHashMap<String, String>();
        types.put(quoted(), kind.type);
        types.put(comparable(), comparableType());
        return types;
    }

    /** Adds a value for each of its {@link #types}. One that was written when the field had another type becomes null. */
    void addTo(List<@Nullable Object> row, @Nullable JsonNode value) {
        var key = value == null ? null : key(value);
        if (kind.keyType != null) {
            row.add(value == null || key == null ? null : kind == Kind.JSON ? Json.text(value) : value.asText());
        }
        row.add(key);
    }

    @Override
    public @Nullable Object key(JsonNode value) {
        return switch (kind) {
            case TEXT -> value.textValue();
            case WHOLE -> value.isIntegralNumber() && value.canConvertToLong() ? (Object) value.longValue() : null;
            case BOOL -> value.isBoolean() ? value.asText() : null;
            case DECIMAL -> value.isNumber() ? DecimalKey.of(value.decimalValue()) : null;
            case TIME, INSTANT -> Objects.toString(Times.key(value, ((Shape.Time) shape).type()), null);
            case JSON -> value.isNull() ? null : JsonKeys.document(shape, value);
        };
    }

    // A key that was read from a row or a cursor is the server's text of it.
    @Override
    public int compare(Object a, Object b) {
        try {
            return switch (kind) {
                case WHOLE, TIME, INSTANT -> new BigDecimal(a.toString()).compareTo(new BigDecimal(b.toString()));
                case BOOL ->
                    Boolean.compare(a.toString().startsWith("t"), b.toString().startsWith("t"));
                case TEXT, DECIMAL, JSON -> RowOrder.compareIds(Texts.escape(a.toString()), Texts.escape(b.toString()));
            };
        } catch (NumberFormatException _) {
            throw Cursors.foreign();
        }
    }

    /** Returns a stored value as JSON, with the node types that a parser would produce. */
    JsonNode json(@Nullable Object stored) {
        if (stored == null) {
            return NullNode.getInstance();
        }
        return switch (kind) {
            case TEXT, TIME -> TextNode.valueOf(Texts.unescape((String) stored));
            case WHOLE -> StoredNumbers.whole((Long) stored);
            case BOOL -> BooleanNode.valueOf((Boolean) stored);
            case DECIMAL -> StoredNumbers.parse((String) stored);
            case INSTANT -> Json.of(Times.instant((BigDecimal) stored));
            case JSON -> Json.parseOwn(Texts.unescape((String) stored));
        };
    }
}

package kontor.store.cassandra.entity;

import com.datastax.oss.driver.api.core.cql.Row;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import kontor.kernel.backend.Columns;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import org.jspecify.annotations.Nullable;

/**
 * A noun's field as it is stored in the noun's table.
 *
 * @param name the field's name
 * @param shape the field's type
 * @param kind the representation in the column
 * @param column the column's name
 * @param key the kind of index key, or null without an index
 * @param ready whether all rows have their keys: an index on an existing field is complete only after a rebuild
 * @param storedName the name in {@code k_column} and in claims, which a rename does not change
 * @param suffix see {@link Columns#suffix}
 */
public record FieldColumn(
        String name,
        Shape shape,
        Kind kind,
        String column,
        @Nullable FieldKey key,
        boolean ready,
        String storedName,
        String suffix) {
    /** The representation of a field in its column. The constants' names are stored. */
    public enum Kind {
        TEXT("text"),
        WHOLE("bigint"),
        BOOL("boolean"),
        /** Exact, including the scale: 1.0 and 1.00 differ. */
        DECIMAL("decimal"),
        /** ISO 8601 text, exactly as written. */
        TIME("text"),
        /** Lists, records and untyped values. */
        JSON("text");

        private final String type;

        Kind(String type) {
            this.type = type;
        }

        /** Returns the CQL type of the column. */
        String type() {
            return type;
        }

        /** Returns the representation of a shape. */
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
    }

    /** Returns whether a node with an earlier release fails to fill one of this field's cells correctly. */
    public boolean isDerived() {
        return !suffix.isEmpty() || !column.equals(storedName) || !keyColumn().equals(column);
    }

    FieldColumn withKey(FieldKey other) {
        return new FieldColumn(name, shape, kind, column, other, ready, storedName, suffix);
    }

    /** Returns the column that holds the index key. */
    public String keyColumn() {
        return key == null || key.usesFieldColumn() ? column : "_k_" + column;
    }

    /**
     * Returns the value for the column, or null if the JSON does not fit because the field had another type when it was
     * written.
     */
    @Nullable
    Object value(@Nullable JsonNode node) {
        if (node == null || node.isNull()) {
            return null;
        }
        return switch (kind) {
            case TEXT, TIME -> node.textValue();
            case WHOLE -> node.isIntegralNumber() && node.canConvertToLong() ? (Object) node.longValue() : null;
            case BOOL -> node.isBoolean() ? (Object) node.booleanValue() : null;
            case DECIMAL -> node.isNumber() ? node.decimalValue() : null;
            case JSON -> Json.text(node);
        };
    }

    /** Returns a column's value as the JSON node that a parser would have produced. */
    JsonNode json(Row row, int place) {
        if (row.isNull(place)) {
            return NullNode.getInstance();
        }
        return switch (kind) {
            case TEXT, TIME -> TextNode.valueOf(row.getString(place));
            case WHOLE -> whole(row.getLong(place));
            case BOOL -> BooleanNode.valueOf(row.getBoolean(place));
            case DECIMAL -> number(row.getBigDecimal(place));
            case JSON -> Json.parseOwn(row.getString(place));
        };
    }

    private static JsonNode whole(long number) {
        return number == (int) number ? IntNode.valueOf((int) number) : LongNode.valueOf(number);
    }

    private static JsonNode number(@Nullable BigDecimal number) {
        if (number == null) {
            return NullNode.getInstance();
        }
        if (number.scale() != 0) {
            return DecimalNode.valueOf(number);
        }
        return number.precision() < 19 ? whole(number.longValue()) : Json.of(number.toBigInteger());
    }
}

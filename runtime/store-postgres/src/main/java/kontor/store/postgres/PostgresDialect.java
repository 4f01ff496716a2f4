package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Spellings;
import kontor.kernel.text.AsciiCase;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.MailAddress;
import kontor.kernel.where.Matching;
import kontor.sdk.spi.Spelling;
import kontor.sdk.words.Condition.Operator;
import kontor.store.sql.Days;
import kontor.store.sql.Dialect;
import kontor.store.sql.Dialect.Selected;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/**
 * A noun's table in PostgreSQL. Keys are bound as text without a type, and all text has the collation "C".
 *
 * @param inIndex the columns that are compared as an index holds them
 * @param length how many characters of a text that index holds
 */
record PostgresDialect(NounTable of, List<FieldColumn> inIndex, int length, Sql source) implements Dialect {
    /** An entry of an index holds 2,700 bytes, so its texts share this many of their first characters. */
    static final int INDEXED_LENGTH = 250;

    PostgresDialect(NounTable of) {
        this(of, of.indexed(), INDEXED_LENGTH);
    }

    PostgresDialect(NounTable of, List<FieldColumn> inIndex, int length) {
        this(of, inIndex, length, Sql.of(of.relation()));
    }

    /** Returns the expression by which a column is indexed. */
    String indexed(String column) {
        return hasPrefixIndex(column) ? prefix(column) : column;
    }

    private String prefix(String expression) {
        return "left(" + expression + ", " + length + ")";
    }

    private boolean hasPrefixIndex(String expression) {
        return inIndex.stream()
                .anyMatch(column -> column.comparable().equals(expression)
                        && column.comparableType().equals("text"));
    }

    // A text's beginning compares with a shorter key as the whole text does.
    @Override
    public boolean isIndexedWhole(Object key) {
        return Texts.escape(key.toString()).length() < length;
    }

    @Override
    public String table() {
        return of.relation();
    }

    @Override
    public String rowNumber() {
        return "0";
    }

    @Override
    public @Nullable Column column(String path) {
        var column = of.holding(path);
        return column.field().equals(path) && column.kind() != FieldColumn.Kind.JSON ? column : null;
    }

    @Override
    public Sql compared(Sql expression, String sign, Object key) {
        var exact = Dialect.super.compared(expression, sign, key);
        if (!hasPrefixIndex(expression.text())) {
            return exact;
        }
        var prefix = prefix(expression.text());
        if (isIndexedWhole(key)) {
            return Sql.of(prefix, sign, Sql.value(key));
        }
        var inclusive = sign.contains("=") ? sign : sign.stripTrailing() + "= ";
        return Sql.of("(", prefix, inclusive, new Sql(prefix("?"), List.of(key)), " AND ", exact, ")");
    }

    @Override
    public Sql in(String column, List<Object> keys) {
        var among = Sql.of(" = ANY(", texts(keys), "::" + of.comparableType(column) + "[])");
        if (!hasPrefixIndex(column) || keys.stream().allMatch(this::isIndexedWhole)) {
            return Sql.of(indexed(column), among);
        }
        // The cast cuts each key to the length of the index.
        return Sql.of(
                "(",
                prefix(column),
                " = ANY(",
                texts(keys),
                "::varchar(" + length + ")[]::text[]) AND ",
                column,
                among,
                ")");
    }

    private static Sql texts(List<?> keys) {
        return Sql.value(keys.stream().map(Object::toString).toArray(String[]::new));
    }

    @Override
    public Sql order(Sql expression, boolean descending) {
        var direction = descending ? " DESC NULLS LAST" : " NULLS FIRST";
        return Sql.of(
                hasPrefixIndex(expression.text()) ? prefix(expression.text()) + direction + ", " : "",
                expression,
                direction);
    }

    @Override
    public String constant(boolean holds) {
        return holds ? "TRUE" : "FALSE";
    }

    // IS NOT DISTINCT FROM would not use an index.
    @Override
    public Sql is(Sql expression, @Nullable Object key, boolean same) {
        var is = key == null
                ? new Sql(indexed(expression.text()) + " IS NULL", expression.values())
                : Sql.of(expression, " IS NOT NULL AND ", compared(expression, " = ", key));
        return Sql.of(same ? "(" : "NOT (", is, ")");
    }

    @Override
    public Sql contains(String column, Object key) {
        return Sql.of("strpos(", column, ", ", Sql.value(key), ") > 0");
    }

    @Override
    public Sql matches(Column column, Filter.Compare compare) {
        return Sql.of(
                "((",
                FoldedSearch.in(Sql.of(column.comparable()), compare.value().textValue()),
                ") IS TRUE)");
    }

    @Override
    public Selected selected(String path) {
        var column = of.holding(path);
        var parts = path.split("\\.", 2);
        return new Selected(
                Sql.of(column.quoted()),
                stored -> parts.length == 1 ? column.json(stored) : Matching.at(column.json(stored), parts[1]));
    }

    @Override
    public String position(String text, char sought) {
        return "strpos(" + text + ", '" + sought + "')";
    }

    // The key of a local time is that time in UTC.
    @Override
    public String day(Column column, ZoneId zone) {
        var time = column.comparable();
        var isLocal = column.shape().equals(new Shape.Time(LocalDateTime.class));
        return "CASE WHEN %1$s >= 0 THEN %2$s ELSE %1$s END"
                .formatted(time, Days.piece("floor(" + time + ")::bigint", isLocal ? ZoneOffset.UTC : zone));
    }

    // --- values inside JSON

    private Sql node(String path) {
        var column = of.holding(path);
        if (column.kind() != FieldColumn.Kind.JSON) {
            throw of.unknown(path);
        }
        return SpelledValues.at(
                Sql.of(column.comparable()), Spellings.of(of.noun().shape()), path);
    }

    private Sql key(String path) {
        var node = node(path);
        return Sql.of("(coalesce(", node, " ->> '" + JsonKeys.OWN + "', ", node, " #>> '{}') COLLATE \"C\")");
    }

    // Lists and objects have no order, and sort as a missing value does.
    @Override
    public Sql sortKey(String path) {
        if (Spellings.of(of.noun().shape()).at(path).own() instanceof Spelling own) {
            return Sql.of("(", spelledKey(path, own), " COLLATE \"C\")");
        }
        var node = node(path);
        return Sql.of("((CASE jsonb_typeof(", node, ") WHEN 'string' THEN ", node, " #>> '{}' END) COLLATE \"C\")");
    }

    @Override
    public Sql test(Filter.Compare compare) {
        var spellings = Spellings.of(of.noun().shape()).at(compare.field());
        if (!spellings.vary()) {
            return test(compare, key(compare.field()));
        }
        var keyed = new Filter.Compare(
                compare.field(), compare.operator(), Matching.operand(spellings, compare.operator(), compare.value()));
        return spellings.own() instanceof Spelling own
                ? test(keyed, spelledKey(compare.field(), own))
                : testInside(keyed, spellings);
    }

    private Sql spelledKey(String path, Spelling spelling) {
        var stored = key(path);
        var text = SpelledValues.key(spelling, Sql.of("substr(", stored, ", 2)"));
        return Sql.of(
                "(CASE left(",
                stored,
                ", 1) WHEN '" + JsonKeys.TEXT + "' THEN '" + JsonKeys.TEXT + "' || ",
                text,
                " ELSE ",
                stored,
                " END)");
    }

    /** Tests a list, a map or a record that holds a locale or a currency. */
    private Sql testInside(Filter.Compare compare, Spellings spellings) {
        var value = compare.value();
        var stored = key(compare.field());
        return switch (compare.operator()) {
            case EQ -> amongInside(compare.field(), spellings, List.of(value));
            case IN ->
                amongInside(compare.field(), spellings, value.valueStream().toList());
            case NE -> Sql.of("NOT ", amongInside(compare.field(), spellings, List.of(value)));
            case NIN ->
                Sql.of(
                        "NOT ",
                        amongInside(
                                compare.field(), spellings, value.valueStream().toList()));
            case CONTAINS -> SpelledValues.contains(of, compare, spellings);
            case GT, GTE, LT, LTE, EXISTS, STARTS_WITH, MATCHES -> test(compare, stored);
        };
    }

    private Sql amongInside(String path, Spellings spellings, List<JsonNode> values) {
        var present = values.stream().filter(value -> !value.isNull()).toList();
        var missing = present.size() == values.size() ? Sql.of("FALSE") : Sql.of(key(path), " IS NULL");
        return Sql.of("(", missing, " OR ", SpelledValues.among(of, path, spellings, present), ")");
    }

    private Sql test(Filter.Compare compare, Sql stored) {
        var shape = Filters.shape(of.noun(), compare.field());
        var value = compare.value();
        if (value instanceof MailAddress) {
            return Sql.of("((", hasAddress(compare, stored), ") IS TRUE)");
        }
        var test = switch (compare.operator()) {
            case EQ, NE -> among(stored, shape, List.of(value));
            case IN, NIN -> among(stored, shape, value.valueStream().toList());
            case GT -> ordered(stored, " > ", shape, value);
            case GTE -> ordered(stored, " >= ", shape, value);
            case LT -> ordered(stored, " < ", shape, value);
            case LTE -> ordered(stored, " <= ", shape, value);
            case EXISTS -> is(stored, null, !value.booleanValue());
            case STARTS_WITH -> Sql.of("starts_with(", stored, ", ", Sql.value(JsonKeys.of(null, value)), ")");
            case CONTAINS -> Sql.of(hasElement(compare, shape), " OR ", hasText(stored, value));
            case MATCHES ->
                Sql.of(
                        "left(",
                        stored,
                        ", 1) = '" + JsonKeys.TEXT + "' AND ",
                        FoldedSearch.in(Sql.of("substr(", stored, ", 2)"), value.textValue()));
        };
        var isNegated = compare.operator() == Operator.NE || compare.operator() == Operator.NIN;
        return Sql.of("((", test, isNegated ? ") IS NOT TRUE)" : ") IS TRUE)");
    }

    private static Sql among(Sql stored, @Nullable Shape shape, List<JsonNode> values) {
        var keys = values.stream()
                .filter(value -> !value.isNull())
                .map(value -> JsonKeys.of(shape, value))
                .toList();
        var among = Sql.of(stored, " = ANY(", texts(keys), "::text[])");
        return keys.size() == values.size() ? among : Sql.of(among, " OR ", stored, " IS NULL");
    }

    private static Sql ordered(Sql stored, String sign, @Nullable Shape shape, JsonNode value) {
        if (!value.isNumber() && !value.isTextual()) {
            return Sql.of("FALSE");
        }
        var key = JsonKeys.of(shape, value);
        return Sql.of("left(", stored, ", 1) = '" + key.charAt(0) + "' AND ", stored, sign, Sql.value(key));
    }

    private Sql hasElement(Filter.Compare compare, @Nullable Shape shape) {
        var key = JsonKeys.of(JsonKeys.element(shape), compare.value());
        return Sql.of("jsonb_exists(", node(compare.field()), " -> '" + JsonKeys.ELEMENTS + "', ", Sql.value(key), ")");
    }

    private Sql hasAddress(Filter.Compare compare, Sql stored) {
        var key = Sql.value(AsciiCase.lower(JsonKeys.of(null, compare.value())));
        return Sql.of(
                "lower(",
                stored,
                ") = ",
                key,
                " OR jsonb_exists(lower((",
                node(compare.field()),
                " ->> '" + JsonKeys.ELEMENTS + "') COLLATE \"C\")::jsonb, ",
                key,
                ")");
    }

    private static Sql hasText(Sql stored, JsonNode text) {
        return text.isTextual()
                ? Sql.of(
                        "left(",
                        stored,
                        ", 1) = '" + JsonKeys.TEXT + "' AND strpos(substr(",
                        stored,
                        ", 2), ",
                        Sql.value(text.textValue()),
                        ") > 0")
                : Sql.of("FALSE");
    }
}

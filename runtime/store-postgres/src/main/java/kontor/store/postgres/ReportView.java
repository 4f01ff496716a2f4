package kontor.store.postgres;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import kontor.kernel.Names;
import kontor.kernel.message.Ids;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;

/**
 * The view that a release wants for a noun's entities or for their history.
 *
 * @param owner names the noun's table and the kind of view, which no release changes
 * @param from the query after its columns
 */
record ReportView(String name, String owner, String description, List<Column> columns, String from) {
    /** Leaves room for a suffix within PostgreSQL's 63 bytes. */
    private static final int NAME_BYTES = 48;

    private static final String INSTANT = ReportValues.type(new Shape.Time(Instant.class));

    /**
     * A column with its SQL.
     *
     * @param formerNames the names that it has had in other releases
     */
    record Column(String name, String type, String value, List<String> formerNames) {
        Column(String name, String type, String value) {
            this(name, type, value, List.of());
        }
    }

    /** Returns the view of a table's entities, with the fields of {@code shown}. */
    static ReportView ofEntities(NounTable table, NounModel shown) {
        var columns = new ArrayList<>(List.of(
                new Column("id", ReportValues.TEXT, "t.id"),
                new Column("version", "bigint", "t._version"),
                new Column("created_at", INSTANT, "to_timestamp(t._created)"),
                new Column("updated_at", INSTANT, "to_timestamp(t._updated)")));
        addFields(
                columns,
                shown,
                field -> ReportValues.ofColumn(
                        field.shape(), "t." + table.holding(field.name()).quoted()));
        // PostgreSQL writes through a view that selects from a table, but not through one that selects from a query.
        return new ReportView(
                sqlName(shown.name()),
                table.number() + "-entities",
                "The entities of " + shown.name() + ".",
                columns,
                "(SELECT * FROM " + table.relation() + " WHERE _deleted = 0) t");
    }

    /** Returns the view of their events. */
    static ReportView ofHistory(NounTable table, NounModel shown) {
        var changed = shown.fields().stream()
                .map(field -> "CASE WHEN " + ReportValues.member(field, "c.j") + " IS NOT NULL THEN "
                        + ReportValues.literal(sqlName(field.name())) + " END")
                .collect(Collectors.joining(", ", "array_remove(ARRAY[", "]::text[], NULL)"));
        var columns = new ArrayList<>(List.of(
                new Column("id", ReportValues.TEXT, "t.id"),
                new Column("version", "bigint", "t.version"),
                new Column("updated_at", INSTANT, "to_timestamp(t.time)"),
                new Column("_event", ReportValues.TEXT, "t.kind"),
                new Column("_changed", "text[]", changed),
                new Column("_cause", ReportValues.TEXT, ofCause("type", "'http'")),
                new Column("_rule", ReportValues.TEXT, ofCause("rule", "NULL"))));
        addFields(columns, shown, field -> ReportValues.ofMember(field, "c.j"));
        return new ReportView(
                sqlName(shown.name()) + "_history",
                table.number() + "-history",
                "The history of " + shown.name() + ", a row for each change.",
                columns,
                "{schema}.event t, LATERAL " + ReportValues.parsed("t.change") + " c(j) WHERE t.noun = "
                        + table.number());
    }

    // A write over HTTP travels as an internal message, whose type and rule mean nothing to a reader.
    private static String ofCause(String member, String ofHttp) {
        return "(SELECT CASE p.j ->> 'type' WHEN " + ReportValues.literal(Names.WRITE) + " THEN " + ofHttp
                + " ELSE p.j ->> '" + member + "' END FROM " + ReportValues.parsed("t.cause") + " p(j))";
    }

    private static void addFields(List<Column> columns, NounModel shown, Function<FieldShape, String> value) {
        var taken = columns.stream().map(Column::name).collect(Collectors.toCollection(HashSet::new));
        for (var field : shown.fields()) {
            columns.add(new Column(
                    claim(sqlName(field.name()), taken),
                    ReportValues.type(field.shape()),
                    value.apply(field),
                    field.names().stream().map(ReportView::sqlName).toList()));
        }
    }

    /** Adds a name to those that are taken, with a number if it is among them, and returns it. */
    static String claim(String name, Set<String> taken) {
        var free = name;
        for (int number = 2; !taken.add(free); number++) {
            free = name + "_" + number;
        }
        return free;
    }

    /** Returns a name that SQL needs no quotes for: {@code dueOn} becomes {@code due_on}. */
    static String sqlName(String name) {
        var words = name.replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})", "_")
                .toLowerCase(Locale.ROOT);
        while (words.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES) {
            words = words.substring(0, words.offsetByCodePoints(words.length(), -1));
        }
        return words;
    }

    /** Returns the view that shows the same as another, which is read in place of the tables. */
    static ReportView following(StoredView other, List<Column> columns) {
        return new ReportView(
                other.relation(), other.owner(), "", columns, "(SELECT * FROM " + other.relation() + ") t");
    }

    /** Returns the text in the view's query by which it is recognized and found to be up to date. */
    String mark() {
        return "kontor:" + owner + ":" + Ids.hash(columns.toString(), from);
    }

    /** Returns the view's comment. Nodes of version 0.2.0 look for the mark there. */
    String comment() {
        return description + " " + mark();
    }
}

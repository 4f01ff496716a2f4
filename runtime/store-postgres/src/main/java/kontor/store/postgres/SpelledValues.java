package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Spellings;
import kontor.kernel.where.Filter;
import kontor.sdk.spi.Spelling;
import kontor.store.sql.Sql;

/**
 * Compares locales and currencies in any of their {@link Spellings}. {@link JsonKeys} has only a hash of a list or a record as it was
 * written, so those are compared in the stored JSON.
 */
final class SpelledValues {
    private int aliases;

    private SpelledValues() {}

    /** Returns the {@link Spelling#key} of a text. */
    static Sql key(Spelling spelling, Sql text) {
        var key = Sql.of("translate(lower((", text, ") COLLATE \"C\"), '_', '-')");
        for (var rewrite : spelling.rewrites()) {
            key = Sql.of(
                    "regexp_replace(",
                    key,
                    ", ",
                    Sql.value(rewrite.pattern().pattern()),
                    "::text, ",
                    Sql.value(rewrite.replacement().replace('$', '\\')),
                    "::text, 'g')");
        }
        return key;
    }

    /** Returns whether the list or record at a path of a column is one of some values, which are keyed and not null. */
    static Sql among(NounTable table, String path, Spellings spellings, List<JsonNode> values) {
        var compared = new SpelledValues();
        var each = values.stream()
                .map(value -> compared.same(Sql.of("v.j"), spellings, value))
                .toList();
        return exists(table, path, joined(each, " OR ", "FALSE"));
    }

    /** Returns whether the list in a field has the operand, which is keyed, as an element. */
    static Sql contains(NounTable table, Filter.Compare compare, Spellings spellings) {
        var same = new SpelledValues().same(Sql.of("e.j"), spellings.element(), compare.value());
        return exists(
                table,
                compare.field(),
                ifType(
                        Sql.of("v.j"),
                        "array",
                        Sql.of("EXISTS (SELECT FROM jsonb_array_elements(v.j) e(j) WHERE ", same, ")")));
    }

    /** Returns the value at a path, given the JSON of its first field; see {@link Spellings#find}. */
    static Sql at(Sql field, Spellings record, String path) {
        var parts = path.split("\\.", -1);
        var node = field;
        var spellings = record.member(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            node = spellings.ofKeys() instanceof Spelling keys
                    ? member(node, keys, parts[i])
                    : Sql.of(node, " -> ", text(parts[i]));
            spellings = spellings.member(parts[i]);
        }
        return node;
    }

    private static Sql member(Sql map, Spelling keys, String name) {
        return Sql.of(
                "(SELECT s.j FROM (SELECT ",
                map,
                ") o(j), jsonb_each(CASE jsonb_typeof(o.j) WHEN 'object' THEN o.j END) s(k, j) WHERE s.j <> 'null' AND ",
                key(keys, Sql.of("s.k")),
                " = ",
                text(keys.key(name)),
                " ORDER BY s.k <> ",
                text(name),
                ", s.k COLLATE \"C\" LIMIT 1)");
    }

    private static Sql exists(NounTable table, String path, Sql condition) {
        var node = at(Sql.of("p.j"), Spellings.of(table.noun().shape()), path);
        return Sql.of(
                "EXISTS (SELECT FROM ",
                ReportValues.parsed(table.holding(path).quoted()),
                " p(j), LATERAL (SELECT ",
                node,
                ") v(j) WHERE ",
                condition,
                ")");
    }

    private Sql same(Sql node, Spellings spellings, JsonNode value) {
        if (value.isTextual() && spellings.own() instanceof Spelling own) {
            return ifType(node, "string", Sql.of(key(own, Sql.of(node, " #>> '{}'")), " = ", text(value.textValue())));
        }
        if (!value.isContainerNode() || !spellings.vary()) {
            // The operand loses what jsonb cannot hold in the same way as the column.
            var parsed = new Sql(ReportValues.parsed("?::text"), List.of(Json.text(value)));
            return Sql.of(node, " = ", parsed);
        }
        return value.isArray() ? sameList(node, spellings.element(), value) : sameObject(node, spellings, value);
    }

    private Sql sameList(Sql node, Spellings element, JsonNode list) {
        var parts = new ArrayList<>(List.of(Sql.of("jsonb_array_length(", node, ") = " + list.size())));
        IntStream.range(0, list.size())
                .forEach(i -> parts.add(same(Sql.of("(", node, " -> " + i + ")"), element, list.get(i))));
        return ifType(node, "array", joined(parts, " AND ", "TRUE"));
    }

    private Sql sameObject(Sql node, Spellings spellings, JsonNode object) {
        var alias = "m" + aliases++;
        var members = Sql.of(" FROM jsonb_each(", node, ") " + alias + "(k, j)");
        var name = spellings.ofKeys() instanceof Spelling keys ? key(keys, Sql.of(alias + ".k")) : Sql.of(alias + ".k");
        var parts =
                new ArrayList<>(List.of(Sql.of("(SELECT count(DISTINCT ", name, ")", members, ") = " + object.size())));
        object.forEachEntry((member, value) -> parts.add(Sql.of(
                "EXISTS (SELECT",
                members,
                " WHERE ",
                name,
                " = ",
                text(member),
                " AND ",
                same(Sql.of(alias + ".j"), spellings.member(member), value),
                ")")));
        return ifType(node, "object", joined(parts, " AND ", "TRUE"));
    }

    private static Sql text(String text) {
        return Sql.of(Sql.value(text), "::text");
    }

    // Unlike AND, CASE keeps a function from meeting JSON of a type that it refuses.
    private static Sql ifType(Sql node, String type, Sql condition) {
        return Sql.of("CASE WHEN jsonb_typeof(", node, ") = '" + type + "' THEN ", condition, " ELSE FALSE END");
    }

    private static Sql joined(List<Sql> conditions, String word, String ifNone) {
        var parts = new ArrayList<Object>(List.of("(" + ifNone));
        conditions.forEach(one -> parts.addAll(List.of(word, one)));
        parts.add(")");
        return Sql.of(parts.toArray());
    }
}

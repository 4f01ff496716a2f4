package kontor.node.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.io.BufferedWriter;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.Limits;
import kontor.kernel.model.Json;
import kontor.kernel.text.NumberText;
import kontor.node.text.TextInput;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A JSON array of objects, or one object per line. Members are columns, and members of nested records get dotted names.
 * For a row in the node's own format, the fields are taken from {@code state}.
 */
final class JsonTable implements Table {
    /** The most characters of an object, which is held in memory: a row, or a page of rows. */
    private static final int MAX_OBJECT = 2 * Limits.PAGE;

    /** Longer numbers take minutes to parse. */
    private static final int MAX_NUMBER = 20_000;

    private static final ObjectReader OBJECTS = reader();

    private final TextInput text;
    private final Predicate<String> isRecord;
    private final List<String> header = new ArrayList<>();

    private JsonTable(TextInput text, Predicate<String> isRecord) {
        this.text = text;
        this.isRecord = isRecord;
    }

    private static ObjectReader reader() {
        var mapper = Json.ownMapper().setNodeFactory(new Nodes());
        var limits = mapper.getFactory().streamReadConstraints().rebuild();
        mapper.getFactory()
                .setStreamReadConstraints(limits.maxNumberLength(MAX_NUMBER).build());
        return mapper.readerFor(JsonNode.class);
    }

    /** Keeps a number that no store takes, so that only its row is refused. */
    private static final class Nodes extends JsonNodeFactory {
        private static final long serialVersionUID = 1L;

        Nodes() {
            super(true);
        }

        @Override
        public TextNode textNode(String text) {
            return Json.object().textNode(text);
        }

        @Override
        public ValueNode numberNode(BigDecimal value) {
            return NumberParser.isStorable(value) ? super.numberNode(value) : pojoNode(value.toString());
        }
    }

    /** Refuses to read more than {@link #MAX_OBJECT} characters for one object. */
    private static final class Bounded extends FilterReader {
        private long count;
        private long line = 1;

        Bounded(Reader in) {
            super(in);
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            if (count > MAX_OBJECT) {
                throw new KontorException(
                        Code.UNREADABLE_IMPORT,
                        "the value at line " + line + " has more than " + MAX_OBJECT
                                + " characters; expected a list of rows, or one row in each line");
            }
            int more = super.read(buffer, offset, length);
            count += more;
            return more;
        }
    }

    /**
     * Returns a table whose columns are the union of all objects' members.
     *
     * @param isRecord tests whether a field is a record, whose members have their own columns
     */
    static JsonTable of(TextInput text, Predicate<String> isRecord) throws IOException {
        var table = new JsonTable(text, isRecord);
        var names = new LinkedHashMap<String, Boolean>();
        table.objects((line, object) -> {
            table.members("", object, (name, _) -> names.put(name, true));
            if (names.size() > MAX_COLUMNS) {
                throw new Unclear(
                        "up to line " + line + " the objects have more than " + MAX_COLUMNS + " different members");
            }
        });
        table.header.addAll(names.keySet());
        return table;
    }

    @Override
    public List<String> header() {
        return header;
    }

    @Override
    public void each(Consumer<Row> consumer) throws IOException {
        objects((line, object) -> {
            Map<String, JsonNode> found = new LinkedHashMap<>();
            members("", object, found::put);
            var cells = header.stream()
                    .map(name -> found.getOrDefault(name, MissingNode.getInstance()))
                    .toList();
            consumer.accept(new Row(line, cells, object, flaw(object)));
        });
    }

    private static @Nullable String flaw(JsonNode value) {
        if (value.isPojo() || (value.isBigInteger() && !NumberParser.isStorable(value.decimalValue()))) {
            return "it has a number of more than " + NumberText.MOST_DIGITS + " digits";
        }
        for (var part : value) {
            var flaw = flaw(part);
            if (flaw != null) {
                return flaw;
            }
        }
        return null;
    }

    // --- objects

    @FunctionalInterface
    private interface Objects {
        void accept(long line, ObjectNode object);
    }

    private void objects(Objects consumer) throws IOException {
        var reader = new Bounded(text.open());
        try (reader;
                MappingIterator<JsonNode> found = OBJECTS.readValues(reader)) {
            while (found.hasNextValue()) {
                long line = found.getParser().currentTokenLocation().getLineNr();
                reader.line = line;
                reader.count = 0;
                var value = found.nextValue();
                // A page of a list, as the node returns it.
                if (value.path("items").isArray() && value.has("cursor")) {
                    value.get("items").forEach(item -> consumer.accept(line, object(item, line)));
                } else {
                    consumer.accept(line, object(value, line));
                }
            }
        } catch (JsonProcessingException e) {
            var at = e.getLocation();
            throw new KontorException(
                    Code.UNREADABLE_IMPORT,
                    "no JSON"
                            + (at == null
                                    ? " at line " + reader.line
                                    : " at line " + at.getLineNr() + ", column " + at.getColumnNr())
                            + ": " + e.getOriginalMessage().replaceFirst(": enable .*", ""),
                    e);
        }
    }

    private static ObjectNode object(JsonNode value, long line) {
        if (!(value instanceof ObjectNode object)) {
            throw new KontorException(
                    Code.UNREADABLE_IMPORT, "line " + line + " holds no object; expected one for each row");
        }
        var stored = object.path("state") instanceof ObjectNode && object.has("version") && object.has("updatedAt");
        return stored ? (ObjectNode) object.get("state") : object;
    }

    // --- members

    @FunctionalInterface
    private interface Members {
        @Nullable
        Object accept(String name, JsonNode value);
    }

    private void members(String above, ObjectNode object, Members consumer) {
        for (var member : object.properties()) {
            var name = above + member.getKey();
            if (member.getValue() instanceof ObjectNode nested && !nested.isEmpty() && isRecord.test(name)) {
                members(name + ".", nested, consumer);
            } else {
                consumer.accept(name, member.getValue());
            }
        }
    }

    @Override
    public String description() {
        return "JSON, " + text.encoding().name();
    }

    @Override
    public List<Note> notes() {
        return Note.of(text);
    }

    @Override
    public boolean isText() {
        return false;
    }

    /** Writes one object per line whatever the input was, so that rows can be appended as they arrive. */
    @Override
    public RefusedRows.Sink sink(Path file) throws IOException {
        var out = Files.newBufferedWriter(file);
        return new RefusedRows.Sink() {
            @Override
            public void add(Row row, String reason) throws IOException {
                var object = row.source() instanceof ObjectNode source ? source.deepCopy() : Json.object();
                write(out, object.put(RefusedRows.REASON, reason));
            }

            @Override
            public void close() throws IOException {
                out.close();
            }
        };
    }

    private static void write(BufferedWriter out, JsonNode object) throws IOException {
        out.write(Json.text(object));
        out.newLine();
    }
}

package kontor.node.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.model.Json;
import kontor.node.text.TextInput;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A JSON array of objects, or one object per line. Members are columns, and members of nested records get dotted names.
 * For a row in the node's own format, the fields are taken from {@code state}.
 */
final class JsonTable implements Table {
    private static final ObjectReader OBJECTS = Json.ownMapper().readerFor(JsonNode.class);

    private final TextInput text;
    private final Predicate<String> isRecord;
    private final List<String> header = new ArrayList<>();

    private JsonTable(TextInput text, Predicate<String> isRecord) {
        this.text = text;
        this.isRecord = isRecord;
    }

    /**
     * Returns a table whose columns are the union of all objects' members.
     *
     * @param isRecord tests whether a field is a record, whose members have their own columns
     */
    static JsonTable of(TextInput text, Predicate<String> isRecord) throws IOException {
        var table = new JsonTable(text, isRecord);
        var names = new LinkedHashMap<String, Boolean>();
        table.objects((_, object) -> table.members("", object, (name, _) -> names.put(name, true)));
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
            consumer.accept(new Row(line, cells, object));
        });
    }

    // --- objects

    @FunctionalInterface
    private interface Objects {
        void accept(long line, ObjectNode object);
    }

    private void objects(Objects consumer) throws IOException {
        try (var reader = text.open();
                MappingIterator<JsonNode> found = OBJECTS.readValues(reader)) {
            while (found.hasNextValue()) {
                var value = found.nextValue();
                long line = found.getCurrentLocation().getLineNr();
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
                    "no JSON" + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr()) + ": "
                            + e.getOriginalMessage().replaceFirst(": enable .*", ""),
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

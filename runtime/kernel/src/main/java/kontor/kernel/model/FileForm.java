package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kontor.sdk.RawBody;
import kontor.sdk.StoredFile;
import org.jspecify.annotations.Nullable;

/** The form of a {@link StoredFile}: a text that is the id of a file. */
public record FileForm() implements Form {
    /** The beginning of every id. 32 hexadecimal digits follow it. */
    public static final String PREFIX = "file_";

    /** Matches an id. */
    public static final Pattern ID = Pattern.compile(PREFIX + "[0-9a-f]{32}");

    /** Whether a field holds a file, or a list or map of files. */
    public static boolean isIn(Shape.FieldShape field) {
        return isIn(field.form());
    }

    /** Whether a value of a shape can hold a file, at any depth. */
    public static boolean isWithin(Shape shape) {
        return switch (shape) {
            case Shape.Struct struct ->
                struct.fields().stream().anyMatch(field -> isIn(field) || isWithin(field.shape()));
            case Shape.ListOf(var element) -> isWithin(element);
            case Shape.MapOf(var member) -> isWithin(member);
            default -> false;
        };
    }

    private static boolean isIn(@Nullable Form form) {
        return form instanceof FileForm
                || (form instanceof Forms.Elements(var element) && isIn(element))
                || (form instanceof Forms.Members(var _, var member) && isIn(member));
    }

    /** Visits the values that a shape declares as files, at any depth, each with its JSON pointer. */
    public static void forEach(Shape shape, JsonNode value, String pointer, BiConsumer<String, String> visitor) {
        switch (shape) {
            case Shape.Struct struct -> inRecord(struct, value, pointer, visitor);
            case Shape.ListOf(var element) ->
                inParts(value, pointer, (at, part) -> forEach(element, part, at, visitor));
            case Shape.MapOf(var member) -> inParts(value, pointer, (at, part) -> forEach(member, part, at, visitor));
            default -> {}
        }
    }

    private static void inRecord(
            Shape.Struct struct, JsonNode record, String pointer, BiConsumer<String, String> visitor) {
        if (struct.type() == RawBody.class && record.path("encoding").asText().equals("file")) {
            inTexts(record.path("content"), pointer + "/content", visitor);
        }
        for (var member : record.properties()) {
            var field = struct.field(member.getKey());
            var at = pointer + "/" + member.getKey();
            if (field != null && isIn(field)) {
                inTexts(member.getValue(), at, visitor);
            } else if (field != null) {
                forEach(
                        field.form() instanceof Forms.Fields(var bean) ? bean : field.shape(),
                        member.getValue(),
                        at,
                        visitor);
            }
        }
    }

    private static void inTexts(JsonNode value, String pointer, BiConsumer<String, String> visitor) {
        if (value.isTextual() && ID.matcher(value.textValue()).matches()) {
            visitor.accept(pointer, value.textValue());
        }
        inParts(value, pointer, (at, part) -> inTexts(part, at, visitor));
    }

    private static void inParts(JsonNode value, String pointer, BiConsumer<String, JsonNode> visitor) {
        value.properties().forEach(one -> visitor.accept(pointer + "/" + Fit.escape(one.getKey()), one.getValue()));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            visitor.accept(pointer + "/" + i, value.get(i));
        }
    }

    @Override
    public void check(JsonNode value, String pointer, Consumer<Problem> problems) {
        if (!ID.matcher(value.asText()).matches() && !Erased.isBlank(value)) {
            problems.accept(new Problem(
                    pointer, "expected the id of a file, as POST /files returns it, got " + Fit.brief(value)));
        }
    }

    @Override
    public void describe(ObjectNode schema) {
        schema.put("type", "string").put("format", "file-id");
    }
}

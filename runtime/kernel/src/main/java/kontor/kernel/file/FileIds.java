package kontor.kernel.file;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.Names;
import kontor.kernel.message.Message;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/**
 * Finds files in JSON. A file is <em>mentioned</em> wherever its id occurs in a text, as in a link; that keeps it. It is <em>declared</em>
 * where a component's type says so; only that lets others read it, or ties it to a person, because anyone can type an id into a text.
 */
public final class FileIds {
    private FileIds() {}

    /** Visits the ids that a value mentions. It allocates nothing for a text without one. */
    public static void forEachMentioned(@Nullable JsonNode value, Consumer<String> visitor) {
        if (value == null) {
            return;
        }
        if (value.isContainerNode()) {
            for (var part : value) {
                forEachMentioned(part, visitor);
            }
        } else if (value.isTextual() && value.textValue().contains(FileForm.PREFIX)) {
            FileForm.ID.matcher(value.textValue()).results().forEach(found -> visitor.accept(found.group()));
        }
    }

    public static Set<String> mentioned(@Nullable JsonNode value) {
        var ids = new HashSet<String>();
        forEachMentioned(value, ids::add);
        return ids;
    }

    /** Returns the ids that one value of a record holds as files. The supplier returns those that the whole record declares. */
    public static Set<String> heldIn(JsonNode value, Supplier<Collection<String>> declared) {
        var files = mentioned(value);
        if (!files.isEmpty()) {
            files.retainAll(declared.get());
            // A note may have a link to a file that another value of the record holds.
            var text = Json.text(value);
            files.removeIf(id -> !text.contains('"' + id + '"'));
        }
        return files;
    }

    /** Returns the ids that a shape declares in a value, by their JSON pointers. */
    public static Map<String, String> declared(Shape shape, JsonNode value) {
        var ids = new LinkedHashMap<String, String>();
        FileForm.forEach(shape, value, "", ids::put);
        return ids;
    }

    /** Returns the ids that a message's verb declares, or its noun for a write over HTTP. */
    public static Map<String, String> declared(Model model, Message message) {
        if (mentioned(message.data()).isEmpty()) {
            return Map.of();
        }
        if (!message.type().equals(Names.WRITE)) {
            var verb = model.verb(message.type());
            return verb == null ? Map.of() : declared(verb.shape(), message.data());
        }
        var noun = model.noun(message.data().path("noun").asText());
        return noun == null ? Map.of() : written(noun.shape(), message.data());
    }

    private static Map<String, String> written(Shape.Struct noun, JsonNode write) {
        var ids = declared(noun, write.path("entity"));
        for (var change : write.path("changes")) {
            var field = change.path("field").asText();
            var kind = Change.Kind.valueOf(change.path("kind").asText());
            var value = change.path("value");
            if (kind != Change.Kind.REMOVE) {
                ids.putAll(declared(
                        noun,
                        Json.object()
                                .set(
                                        field,
                                        kind == Change.Kind.APPEND ? Json.list().add(value) : value)));
            }
        }
        return ids;
    }
}

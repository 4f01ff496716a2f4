package kontor.ingress.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.TreeMap;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;

/** Describes the names of earlier releases, by which the command line reads a file that is older than a rename. */
final class FormerNames {
    private FormerNames() {}

    /** Adds those of the noun, and by present path those of its fields and constants. A noun without any adds nothing. */
    static void addTo(ObjectNode schema, NounModel noun) {
        add(schema, "noun", noun.name(), noun.names(), "/x-was");
        addFields(schema, "", noun.shape());
    }

    private static void addFields(ObjectNode schema, String above, Shape.Struct struct) {
        for (var field : struct.fields()) {
            var path = above + field.name();
            add(schema, path, field.name(), field.names(), "/x-was/fields");
            var shape = field.shape() instanceof Shape.ListOf(var element) ? element : field.shape();
            if (shape instanceof Shape.Choice choice && !choice.aliases().isEmpty()) {
                schema.withObject("/x-was/constants").set(path, Json.of(new TreeMap<>(choice.aliases())));
            } else if (field.shape() instanceof Shape.Struct nested) {
                addFields(schema, path + ".", nested);
            }
        }
    }

    private static void add(ObjectNode schema, String key, String present, List<String> names, String pointer) {
        var former = names.stream().filter(name -> !name.equals(present)).toList();
        if (!former.isEmpty()) {
            schema.withObject(pointer).set(key, Json.of(former));
        }
    }
}

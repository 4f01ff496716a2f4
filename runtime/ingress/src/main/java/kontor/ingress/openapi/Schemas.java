package kontor.ingress.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.model.Json;

/** Fragments of JSON Schema 2020-12. */
public final class Schemas {
    private Schemas() {}

    public static ObjectNode typed(String type) {
        return Json.object().put("type", type);
    }

    static ObjectNode ref(String name) {
        return Json.object().put("$ref", "#/components/schemas/" + name);
    }
}

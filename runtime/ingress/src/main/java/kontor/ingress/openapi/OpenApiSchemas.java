package kontor.ingress.openapi;

import static kontor.ingress.openapi.RecordSchemas.OWN;
import static kontor.ingress.openapi.RecordSchemas.name;
import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kontor.ingress.bodies.MessageBodies.Done;
import kontor.ingress.bodies.MessageBodies.Incomplete;
import kontor.ingress.bodies.ModelBodies.CloudEvent;
import kontor.ingress.bodies.ModelBodies.EntityChange;
import kontor.ingress.bodies.ModelBodies.Event;
import kontor.ingress.bodies.ModelBodies.Found;
import kontor.ingress.bodies.ModelBodies.Import;
import kontor.ingress.bodies.ModelBodies.NewEntity;
import kontor.ingress.bodies.ModelBodies.Operator;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.ModelBodies.Rows;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Route;
import kontor.ingress.routes.BuiltIns;
import kontor.kernel.Names;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Permission.Scope;
import kontor.kernel.access.Rights;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.VerbModel;

/** The schemas of the OpenAPI document: those of the business's nouns and verbs, and those of the routes' records. */
final class OpenApiSchemas {
    static final String BATCH = OWN + "CloudEvents";

    private final Model model;
    private final Rights rights;
    private final ObjectNode all = Json.object();
    private final RecordSchemas own = new RecordSchemas(all, "");

    OpenApiSchemas(Model model, Rights rights) {
        this.rights = rights;
        this.model = model;
    }

    ObjectNode all(List<Route> routes) {
        BuiltIns.nouns(model).stream()
                .filter(noun -> rights.knows(Scope.NOUN, noun.name())
                        || rights.seesRows(noun.name())
                        || rights.grants().creates(noun.name()))
                .forEach(this::noun);
        BuiltIns.verbs(model).stream().filter(this::maySend).map(rights::asSent).forEach(this::verb);
        events();
        // Before the routes' own: generators name a repeated unnamed schema, such as that of errors, after its first
        // use.
        Stream.of(Problems.Body.class, Done.class, Incomplete.class, Operator.class)
                .forEach(own::of);
        routes.stream()
                .flatMap(route -> Stream.of(route.doc().body(), route.doc().response()))
                .filter(type -> type != null && name(type, "").startsWith(OWN))
                .forEach(own::of);
        return all;
    }

    private boolean maySend(VerbModel verb) {
        return maySend(rights, verb);
    }

    static boolean maySend(Rights rights, VerbModel verb) {
        return verb.external() && rights.maySend(verb.name());
    }

    private void noun(NounModel stored) {
        var name = stored.name();
        var noun =
                rights.knows(Scope.NOUN, name) ? stored : rights.scope(stored).noun();
        var created = rights.grants().creates(name) && !rights.has(Permission.noun(WRITE, name))
                ? rights.grants().asCreated(stored)
                : noun.shape();
        all.set(name, JsonSchema.forApi(noun.shape()));
        var fresh = JsonSchema.forApi(created);
        fresh.set("required", withoutId(created));
        all.set(name(NewEntity.class, name), fresh);
        all.set(name(EntityChange.class, name), change(noun));
        all.set(name(Import.class, name), rows(noun));
        var records = new RecordSchemas(all, name);
        records.of(Rows.class);
        records.of(Found.class);
        state(name, all.get(name(Row.class, name)));
        state(name, all.get(name(Found.class, name)).at("/properties/items/items"));
    }

    private void state(String noun, JsonNode row) {
        row.withObjectProperty("properties").set("state", Schemas.ref(noun));
        // The response to a write omits the state if the caller may not read it.
        if (rights.seesRows(noun)) {
            row.withArrayProperty("required").add("state");
        }
    }

    private static JsonNode withoutId(Shape.Struct record) {
        var required = Json.object().putArray("required");
        record.fields().stream()
                .filter(field -> field.required() && !field.name().equals("id"))
                .forEach(field -> required.add(field.name()));
        return required;
    }

    private ObjectNode change(NounModel noun) {
        var schema = Schemas.typed("object");
        var properties = schema.putObject("properties");
        for (var field : noun.fields()) {
            if (field.shape() instanceof Shape.ListOf || field.shape() instanceof Shape.MapOf) {
                // Generators cannot express "a list or an operator": Java clients would not compile.
                properties
                        .putObject(field.name())
                        .put("description", field.shape().word() + ", null, or an operator as {\"$append\": ...}");
                continue;
            }
            var either = properties.putObject(field.name()).putArray("anyOf");
            either.add(JsonSchema.forApiValue(field)).add(Schemas.typed("null"));
            either.add(own.of(Operator.class));
        }
        return schema.put("additionalProperties", false);
    }

    private static ObjectNode rows(NounModel noun) {
        var row = JsonSchema.forApi(noun.shape());
        row.putArray("required").add("id");
        row.put("description", "May also have " + Names.VERSION + ", the version that the entity must be at");
        var schema = Schemas.typed("object");
        var properties = schema.putObject("properties");
        properties.set("from", Schemas.typed("string").put("description", "The file's name, for the history"));
        properties.set("dryRun", Schemas.typed("boolean").put("description", "Reports the outcomes without writing"));
        properties.set("rows", Schemas.typed("array").put("maxItems", 1000).set("items", row));
        var unique = noun.fields().stream()
                .filter(field -> field.unique())
                .map(field -> field.name())
                .toList();
        if (!unique.isEmpty()) {
            schema.set("x-unique", Json.of(unique));
            var ids = Schemas.typed("array").set("items", Schemas.typed("string"));
            properties.set(
                    "freed",
                    Schemas.typed("object")
                            .put(
                                    "description",
                                    "For a dry run in several requests: by field, the ids whose outcome had it in frees")
                            .set("additionalProperties", ids));
        }
        FormerNames.addTo(schema, noun);
        schema.putArray("required").add("rows");
        return schema;
    }

    private void verb(VerbModel verb) {
        all.set(verb.name(), JsonSchema.forApi(verb.shape()));
        var event = Schemas.typed("object");
        event.putObject("properties")
                .<ObjectNode>set("type", Schemas.typed("string").put("const", verb.name()))
                .<ObjectNode>set("data", Schemas.ref(verb.name()))
                .<ObjectNode>set("id", Schemas.typed("string"))
                .<ObjectNode>set("source", Schemas.typed("string"))
                .<ObjectNode>set("subject", Schemas.typed("string"))
                .set("time", own.of(Instant.class));
        event.putArray("required").add("type").add("data");
        event.put(
                "description",
                verb.kind() == VerbModel.Kind.COMMAND
                        ? "A command"
                        : "An " + verb.kind().word());
        all.set(OWN + "Event." + verb.name(), event.put("x-built-in", BuiltIns.has(verb)));
    }

    private void events() {
        var event = Json.object();
        var choices = event.putArray("oneOf");
        var discriminator = event.putObject("discriminator").put("propertyName", "type");
        var mapping = discriminator.putObject("mapping");
        BuiltIns.verbs(model).stream().filter(this::maySend).forEach(verb -> {
            var ref = Schemas.ref(OWN + "Event." + verb.name());
            choices.add(ref);
            mapping.put(verb.name(), ref.path("$ref").asText());
        });
        all.set(name(Event.class, ""), choices.isEmpty() ? Schemas.typed("object") : event);
        all.set(BATCH, Schemas.typed("array").put("maxItems", 1000).set("items", own.of(CloudEvent.class)));
    }
}

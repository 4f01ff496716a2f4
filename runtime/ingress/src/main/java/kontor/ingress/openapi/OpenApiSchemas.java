package kontor.ingress.openapi;

import static kontor.kernel.access.Permission.Operation.READ;
import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.messages.SubscriptionBodies;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Permission.Scope;
import kontor.kernel.access.Rights;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shapes;
import kontor.kernel.model.VerbModel;

/** The schemas of the OpenAPI document. The node's own begin with {@code kontor.}, as no noun does. */
final class OpenApiSchemas {
    private static final String OWN = "kontor.";
    private static final String NOUN = "{noun}";

    private final Model model;
    private final Rights rights;
    private final ObjectNode all = Json.object();

    OpenApiSchemas(Model model, Rights rights) {
        this.rights = rights;
        this.model = model;
    }

    /** Returns the full name of a route's schema: {@code {noun}Row} becomes {@code Account.Row}, for example. */
    static String name(String name, String noun) {
        return name.startsWith(NOUN) ? noun + "." + name.substring(NOUN.length()) : OWN + name;
    }

    ObjectNode all() {
        BuiltIns.nouns(model).stream()
                .filter(noun -> rights.knows(Scope.NOUN, noun.name()))
                .forEach(this::noun);
        BuiltIns.verbs(model).stream().filter(this::maySend).forEach(this::verb);
        events();
        messages();
        runs();
        rest();
        keys();
        SubscriptionBodies.SCHEMAS.forEach(
                (name, record) -> all.set(OWN + name, JsonSchema.forApi(Shapes.struct(record))));
        all.set(OWN + "Subscriptions", list(Schemas.ref(OWN + "Subscription")));
        return all;
    }

    private boolean maySend(VerbModel verb) {
        return verb.external() && rights.has(Permission.verb(WRITE, verb.name()));
    }

    private void own(String name, String members) {
        var schema = Json.parse(members.replace("#", "#/components/schemas/" + OWN));
        // Some generators treat an enum without a type as any value.
        for (var choice : schema.findParents("enum")) {
            ((ObjectNode) choice).put("type", "string");
        }
        all.set(OWN + name, schema);
    }

    // --- nouns and verbs

    private void noun(NounModel noun) {
        var name = noun.name();
        all.set(name, JsonSchema.forApi(noun.shape()));
        var fresh = JsonSchema.forApi(noun.shape());
        fresh.set("required", withoutId(noun));
        all.set(name + ".New", fresh);
        all.set(name + ".Change", change(noun));
        all.set(name + ".Import", rows(noun));
        var row = Schemas.typed("object");
        row.putObject("properties")
                .<ObjectNode>set("id", Schemas.typed("string"))
                .<ObjectNode>set("version", Schemas.typed("integer"))
                .<ObjectNode>set("createdAt", time())
                .<ObjectNode>set("updatedAt", time())
                .set("state", Schemas.ref(name));
        require(row, "id", "version", "createdAt", "updatedAt");
        // The response to a write omits the state if the caller may not read it.
        if (rights.has(Permission.noun(READ, name))) {
            require(row, "state");
        }
        all.set(name + ".Row", row);
        all.set(name + ".Rows", list(Schemas.ref(name + ".Row")));
        var found = row.deepCopy();
        found.withObjectProperty("properties").set("score", Schemas.typed("number"));
        require(found, "score");
        all.set(name + ".Found", list(found));
    }

    private static JsonNode withoutId(NounModel noun) {
        var required = Json.object().putArray("required");
        noun.fields().stream().filter(field -> field.required()).forEach(field -> required.add(field.name()));
        return required;
    }

    private static ObjectNode change(NounModel noun) {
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
            either.add(Schemas.ref(OWN + "Operator"));
        }
        return schema.put("additionalProperties", false);
    }

    private static ObjectNode rows(NounModel noun) {
        var row = JsonSchema.forApi(noun.shape());
        row.putArray("required").add("id");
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
        require(schema, "rows");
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
                .set("time", time());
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
        all.set(OWN + "Event", choices.isEmpty() ? Schemas.typed("object") : event);
        own("CloudEvent", """
                {"type":"object","required":["specversion","id","source","type"],"properties":{
                "specversion":{"type":"string","const":"1.0"},"id":{"type":"string"},"source":{"type":"string"},
                "type":{"type":"string"},"subject":{"type":"string"},"time":{"type":"string","format":"date-time"},
                "datacontenttype":{"type":"string"},"data":{"type":"object"}}}""");
        own("CloudEvents", """
                {"type":"array","maxItems":1000,"items":{"$ref":"#CloudEvent"}}""");
    }

    private static ObjectNode time() {
        return Schemas.typed("string").put("format", "date-time");
    }

    private static ObjectNode list(ObjectNode item) {
        var schema = Schemas.typed("object");
        var properties = schema.putObject("properties");
        properties.putObject("items").put("type", "array").set("items", item);
        properties.putObject("cursor").putArray("type").add("string").add("null");
        require(schema, "items", "cursor");
        return schema;
    }

    // Marks members as always present, so that generated clients need not check for them.
    private static void require(ObjectNode schema, String... names) {
        var required = schema.withArrayProperty("required");
        for (var name : names) {
            required.add(name);
        }
    }

    // --- the node's own

    private void messages() {
        own("Accepted", """
                {"type":"object","required":["id","type","duplicate","runs"],
                "properties":{"id":{"type":"string"},"type":{"type":"string"},
                "duplicate":{"type":"boolean"},"runs":{"type":"array","items":{"$ref":"#RunBrief"}}}}""");
        own("Done", """
                {"type":"object","required":["id","type","duplicate","runs"],
                "properties":{"id":{"type":"string"},"type":{"type":"string"},
                "duplicate":{"type":"boolean"},"result":{},"error":{"$ref":"#Refusal"},
                "runs":{"type":"array","items":{"$ref":"#RunBrief"}}}}""");
        own("Message", """
                {"type":"object","properties":{"id":{"type":"string"},"source":{"type":"string"},
                "type":{"type":"string"},"subject":{"type":"string"},"time":{"type":"string","format":"date-time"},
                "trace":{"type":"string"},"data":{},"cause":{"$ref":"#Cause"},"runs":{"type":"array","items":{"$ref":"#RunBrief"}}}}""");
        all.set(OWN + "Messages", list(Schemas.ref(OWN + "Message")));
        own("Cause", """
                {"type":["object","null"],"properties":{"event":{"type":["string","null"]},
                "type":{"type":["string","null"]},"run":{"type":["string","null"]},"rule":{"type":["string","null"]},
                "step":{"type":["integer","null"]},"by":{"type":["string","null"]},
                "trace":{"type":["string","null"]}}}""");
    }

    private void runs() {
        own("State", """
                {"enum":["running","sleeping","waiting","blocked","retrying","completed","failed","refused","cancelled"]}""");
        own("RunBrief", """
                {"type":"object","required":["id","rule"],"properties":{"id":{"type":"string"},"rule":{"type":"string"},
                "state":{"$ref":"#State"},"error":{"$ref":"#Refusal"}}}""");
        own("RunState", """
                {"type":"object","required":["id","state"],
                "properties":{"id":{"type":"string"},"state":{"$ref":"#State"}}}""");
        own("Run", """
                {"type":"object","properties":{"id":{"type":"string"},"rule":{"type":"string"},
                "state":{"$ref":"#State"},"event":{"type":"string"},"attempts":{"type":"integer"},
                "startedAt":{"type":"string","format":"date-time"},"endedAt":{"type":["string","null"]},
                "wakeAt":{"type":["string","null"]},"error":{"anyOf":[{"$ref":"#Refusal"},{"type":"null"}]},
                "result":{},"trace":{"type":["string","null"]},
                 "release":{"type":["string","null"]},"stays":{"type":["string","null"]},
                 "moves":{"type":"array","items":{"$ref":"#AnyObject"}},
                "steps":{"type":"array","items":{"$ref":"#Step"}},
                "operations":{"type":"array","items":{"$ref":"#Operation"}},
                "queuedAt":{"type":"object","description":"The gate of flow control that the run waits at","properties":{
                "option":{"type":"string"},"key":{"type":["string","null"]}}},
                "parent":{"type":"string","description":"The run whose each, all or first has started this one"},
                "branches":{"type":"object","description":"The progress of the branches that the run waits for","properties":{
                "count":{"type":"integer"},"completed":{"type":"integer"},"failed":{"type":"integer"},
                "open":{"type":"array","description":"The oldest branches under way","items":{"type":"object","properties":{
                "item":{"type":"integer"},"run":{"type":"string"},"state":{"type":"string"}}}}}},
                "each":{"type":"object","description":"The progress of the each that the run waits for","properties":{
                "noun":{"type":"string"},"completed":{"type":"integer"},"failed":{"type":"integer"}}}}}""");
        own("Operation", """
                {"type":"object","description":"A manual operation","properties":{
                "operation":{"type":"string"},"by":{"type":["string","null"]},"at":{"type":"string"}}}""");
        own("Step", """
                {"type":"object","properties":{"index":{"type":"integer"},"kind":{"type":"string"},
                "target":{"type":"string"},"request":{},"result":{},"startedAt":{"type":"string"},
                "endedAt":{"type":["string","null"]},"attempts":{"type":"integer"}}}""");
        all.set(OWN + "Runs", list(Schemas.ref(OWN + "Run")));
        own("Releases", """
                {"type":"object","properties":{"items":{"type":"array","items":{"$ref":"#AnyObject"}},"running":{"type":"string"},
                 "report":{"type":"array","items":{"type":"string"}},"problems":{"type":"array","items":{"type":"string"}}}}""");
        own("RunStates", """
                {"type":"object","properties":{"items":{"type":"array","items":{"type":"object","properties":{
                "state":{"$ref":"#State"},"count":{"type":"integer","maximum":10000},
                "more":{"type":"boolean","description":"Whether there are more than were counted"}}}},
                "cursor":{"type":["string","null"]}}}""");
        own("Schedule", """
                {"type":"object","properties":{"rule":{"type":"string"},"cron":{"type":"string"},
                "zone":{"type":"string"},"next":{"type":["string","null"]},"paused":{"type":"boolean"},
                "upcoming":{"type":"array","description":"The next five ticks","items":{"type":"string"}},
                "skipped":{"type":"integer","description":"Ticks that passed while a run was in progress"},
                "operations":{"type":"array","items":{"$ref":"#Operation"}},
                "ticks":{"type":"array","items":{"type":"object","properties":{"tick":{"type":"string"},
                "run":{"type":["string","null"]},"state":{"anyOf":[{"$ref":"#State"},{"type":"null"}]}}}}}}""");
        all.set(OWN + "Schedules", list(Schemas.ref(OWN + "Schedule")));
    }

    private void rest() {
        own("Problem", """
                {"type":"object","required":["title","status","detail","code"],
                "properties":{"type":{"type":"string"},"title":{"type":"string"},
                "status":{"type":"integer"},"detail":{"type":"string"},"code":{"type":"string"},
                "errors":{"type":"array","items":{"type":"object","properties":{"pointer":{"type":"string"},
                "detail":{"type":"string"}}}}}}""");
        own("Refusal", """
                {"type":"object","required":["code","detail"],
                "properties":{"code":{"type":"string"},"detail":{"type":"string"}}}""");
        own("Operator", """
                {"type":"object","minProperties":1,"maxProperties":1,"properties":{"$set":{},
                "$inc":{"type":"number"},"$append":{},"$remove":{}},"additionalProperties":false}""");
        own("Nouns", """
                {"type":"object","properties":{"items":{"type":"array","items":{"type":"object","properties":{
                "noun":{"type":"string"},"business":{"type":"string"},"builtIn":{"type":"boolean"},"count":{"type":"integer"},
                "fields":{"type":"array","items":{"type":"object","properties":{"name":{"type":"string"},
                "type":{"type":"string"},"indexed":{"type":"boolean"}}}},
                "verbs":{"type":"array","items":{"type":"string"}}}}},"cursor":{"type":["string","null"]}}}""");
        own("Imported", """
                {"type":"object","required":["items","cursor"],"properties":{"items":{"type":"array","items":{
                "type":"object","required":["id","outcome"],"properties":{"id":{"type":["string","null"]},
                "outcome":{"enum":["created","changed","unchanged","refused"]},"version":{"type":"integer"},
                "rules":{"type":"array","items":{"type":"string"},"description":"In a dry run: the rule of each run that would start"},
                "frees":{"type":"array","items":{"type":"string"},"description":"The unique fields whose value the entity gives up"},
                "takenBy":{"type":"object","additionalProperties":{"type":"string"},"description":"By unique field, the id that has the value"},
                "code":{"type":"string"},"detail":{"type":"string"},"errors":{"type":"array","items":{
                "type":"object","properties":{"pointer":{"type":"string"},"detail":{"type":"string"}}}}}}},
                "cursor":{"type":["string","null"]}}}""");
        own("Count", """
                {"type":"object","required":["count"],"properties":{"count":{"type":"integer"}}}""");
        own("Search", """
                {"type":"object","properties":{"text":{"type":"string"},
                "embedding":{"type":"array","items":{"type":"number"}},
                "limit":{"type":"integer","minimum":1,"maximum":1000,"default":20},"where":{"type":"object"}},
                "oneOf":[{"required":["text"]},{"required":["embedding"]}],"additionalProperties":false}""");
        own("History", """
                {"type":"object","properties":{"items":{"type":"array","items":{"type":"object","properties":{
                "version":{"type":"integer"},"time":{"type":"string"},"event":{"type":"string"},
                "change":{"type":"object"},"by":{"type":["string","null"]},"cause":{"$ref":"#Cause"},
                "hash":{"type":"string"}}}},"cursor":{"type":["string","null"]}}}""");
        own("Replay", """
                {"type":"object","properties":{"events":{"type":"integer"},"version":{"type":"integer"},
                "matches":{"type":"boolean"},"state":{},"diff":{"type":"array","items":{"type":"object",
                "properties":{"field":{"type":"string"},"stored":{},"replayed":{}}}}}}""");
        own("Verification", """
                {"type":"object","properties":{"intact":{"type":"boolean"},
                "problems":{"type":"array","items":{"type":"string"}}}}""");
        own("Health", """
                {"type":"object","properties":{"status":{"enum":["up","down"]},"notReady":{"type":"object"}}}""");
        overview();
        own("JsonRpc", """
                {"type":"object","required":["jsonrpc","method"],"properties":{"jsonrpc":{"type":"string","const":"2.0"},
                "id":{"type":["string","integer"]},"method":{"type":"string"},"params":{"type":"object"}}}""");
        own("JsonRpcAnswer", """
                {"type":"object","properties":{"jsonrpc":{"type":"string","const":"2.0"},"id":{"type":["string","integer"]},
                "result":{"type":"object"},"error":{"type":"object","properties":{"code":{"type":"integer"},
                "message":{"type":"string"},"data":{"type":"object"}}}}}""");
        own("AnyObject", "{\"type\":\"object\"}");
    }

    private void keys() {
        own("Key", """
                {"type":"object","required":["name","kind","state","roles"],"properties":{"name":{"type":"string"},
                "kind":{"enum":["key","configured","person"]},"state":{"enum":["active","expired","revoked"]},
                "roles":{"type":"array","items":{"type":"string"}},
                "key":{"type":"string","description":"The secret, only when it is created or rotated"},
                "open":{"type":"boolean","description":"Whether the node still answers this machine without a key"},
                "createdAt":{"type":"string"},"expiresAt":{"type":["string","null"]},"graceUntil":{"type":["string","null"]},
                "operations":{"type":"array","items":{"$ref":"#Operation"}}}}""");
        all.set(OWN + "Keys", list(Schemas.ref(OWN + "Key")));
        own("NewKey", """
                {"type":"object","required":["name","roles"],"properties":{"name":{"type":"string"},
                "roles":{"type":"array","items":{"type":"string"}},"expiresAt":{"type":"string","format":"date-time"}}}""");
        own("KeyRotation", """
                {"type":"object","properties":{
                "graceSeconds":{"type":"integer","description":"How long the old secret still works"}}}""");
        own("Role", """
                {"type":"object","properties":{"role":{"type":"string"},
                "permissions":{"type":"array","items":{"type":"string"}}}}""");
        all.set(OWN + "Roles", list(Schemas.ref(OWN + "Role")));
        own("Caller", """
                {"type":"object","properties":{"name":{"type":["string","null"]},"kind":{"type":"string"},
                "expiresAt":{"type":["string","null"]},"roles":{"type":"array","items":{"type":"string"}},
                "permissions":{"type":"array","items":{"type":"string"}},"areas":{"type":"array","items":{"type":"string"}}}}""");
    }

    private void overview() {
        own("Rules", """
                {"type":"object","properties":{"items":{"type":"array","items":{"type":"object","properties":{
                "rule":{"type":"string"},"business":{"type":"string"},"builtIn":{"type":"boolean"},"listens":{"type":["string","null"]},
                "cron":{"type":["string","null"]},"answers":{"type":"boolean"},"open":{"type":"integer"},
                "queued":{"type":"integer","description":"Runs that flow control holds back"},
                "flow":{"type":"array","items":{"type":"object","properties":{"option":{"type":"string"},
                "limit":{"type":"string"},"byKey":{"type":"boolean"},"shared":{"type":["string","null"]},
                "queued":{"type":"integer"},"permitsInUse":{"type":"integer"},"longest":{"type":"array","items":{
                "type":"object","properties":{"key":{"type":"string"},"queued":{"type":"integer"}}}}}}},
                "does":{"type":"array","items":{"type":"object","properties":{
                "kind":{"enum":["sends","writes","waits","calls"]},"target":{"type":"string"}}}}}}},
                "complete":{"type":"boolean","description":"False if the queues of a shard are missing"},
                "cursor":{"type":["string","null"]}}}""");
        own("Figures", """
                {"type":"object","properties":{"time":{"type":"integer","description":"The node's time, in seconds since 1970"},
                "every":{"type":"integer","description":"Seconds between samples; a larger distance between two times is a gap"},
                "times":{"type":"array","items":{"type":"integer"}},
                "series":{"type":"object","additionalProperties":{"type":"array","items":{"type":"number"}}},
                "now":{"type":"object","additionalProperties":{"type":"number"}}}}""");
        own("Cluster", """
                {"type":"object","properties":{"items":{"type":"array","items":{"type":"object","properties":{
                "address":{"type":"string"},"self":{"type":"boolean"},"state":{"type":"string"},
                "shards":{"type":["integer","null"]}}}},"cursor":{"type":["string","null"]},
                "store":{"type":"object","properties":{"kind":{"type":"string"},"answers":{"type":"boolean"},
                "trouble":{"type":["string","null"]}}}}}""");
    }
}

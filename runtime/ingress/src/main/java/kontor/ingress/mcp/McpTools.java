package kontor.ingress.mcp;

import static kontor.kernel.access.Permission.Operation.READ;
import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.ingress.http.QueryString;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.mcp.McpTool.Request;
import kontor.ingress.openapi.Schemas;
import kontor.ingress.routes.entities.SearchRoutes;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Rights;
import kontor.kernel.message.ToolNames;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.VerbModel;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/**
 * A node's tools: a sending tool for each verb, reading tools for each noun, and two for runs. Sending tools are listed
 * first.
 */
final class McpTools {
    /** The argument with the message's id, like {@code id} at {@code /events}. */
    private static final String ID = "_id";

    private static final Comparator<McpTool> ORDER =
            Comparator.comparing(McpTool::isReadOnly).thenComparing(McpTool::name);

    private static final String OPERATORS =
            "$eq $ne $gt $gte $lt $lte $in $nin $exists $startsWith $contains $matches $words $and $or $not";

    private final Model model;
    private final Map<String, McpTool> byName = new LinkedHashMap<>();
    private final Map<String, String> businessByClass = new HashMap<>();

    McpTools(Model model) {
        this.model = model;
        var tools = new ArrayList<McpTool>();
        sendable(model).forEach(verb -> tools.add(sendTool(model, verb)));
        model.nouns().forEach(noun -> addReadTools(noun, Meaning.any(noun), tools));
        tools.add(runs());
        tools.add(run());
        tools.sort(ORDER);
        tools.forEach(tool -> byName.put(tool.name(), tool));
        model.rules().forEach(rule -> businessByClass.put(rule.name().split("\\.", 2)[0], rule.business()));
        model.businesses().forEach(name -> businessByClass.put(name, name));
    }

    /** Returns the name of a business, which may also be given by its class: that has no spaces or commas. */
    String business(String given) {
        return businessByClass.getOrDefault(given, given);
    }

    List<McpTool> all() {
        return List.copyOf(byName.values());
    }

    /** The tools that a caller may use. */
    List<McpTool> offered(Rights rights) {
        var permitted = byName.values().stream().filter(tool -> tool.offered().test(rights));
        return Stream.concat(permitted, granted(rights).stream()).sorted(ORDER).toList();
    }

    // The tools that only a policy allows are described for each caller, without the fields that it may not see.
    private List<McpTool> granted(Rights rights) {
        var grants = rights.grants();
        var tools = new ArrayList<McpTool>();
        sendable(model)
                .filter(verb -> grants.sends(verb.name()) && !rights.has(Permission.verb(WRITE, verb.name())))
                .forEach(verb -> tools.add(sendTool(model, grants.asSent(verb))));
        model.nouns().stream()
                .filter(noun -> grants.reads(noun.name()))
                .map(rights::scope)
                .filter(scope -> !scope.isWhole())
                .forEach(scope -> addReadTools(scope.noun(), scope.isSearchable(), tools));
        return tools;
    }

    private static Stream<VerbModel> sendable(Model model) {
        return model.verbs().stream()
                .filter(VerbModel::external)
                .filter(verb -> verb.kind() == VerbModel.Kind.EVENT || model.isHeard(verb.name()));
    }

    @Nullable
    McpTool find(String name) {
        return byName.get(name);
    }

    List<String> names() {
        return List.copyOf(byName.keySet());
    }

    // --- sending

    private static McpTool sendTool(Model model, VerbModel verb) {
        var id = idArgument(verb);
        var schema = JsonSchema.forTool(verb.shape());
        schema.withObjectProperty("properties")
                .set(
                        id,
                        text(
                                "An idempotency key: a repeated call with the same id takes effect once and returns the first result"));
        var description =
                describe(ToolNames.of("send", verb.name()), verb.name(), about(model, verb), schema, hints(false));
        return new McpTool(
                description,
                arguments -> event(verb, id, arguments),
                pointer -> ofEvent(pointer, id),
                rights -> rights.has(Permission.verb(WRITE, verb.name())));
    }

    // The payload may have its own field of that name.
    private static String idArgument(VerbModel verb) {
        var name = ID;
        while (verb.shape().field(name) != null) {
            name = "_" + name;
        }
        return name;
    }

    private static Request event(VerbModel verb, String id, ObjectNode arguments) {
        var event = Json.object().put("type", verb.name());
        if (arguments.has(id)) {
            event.set("id", arguments.get(id));
        }
        event.set("data", arguments.deepCopy().without(id));
        return Request.post(List.of("events"), event);
    }

    private static String ofEvent(String pointer, String id) {
        return pointer.startsWith("/data")
                ? pointer.substring("/data".length())
                : pointer.replaceFirst("^/id$", "/" + id);
    }

    private static String about(Model model, VerbModel verb) {
        var rules = model.rulesFor(verb.name()).stream().map(RuleModel::name).collect(Collectors.joining(", "));
        var what = switch (verb.kind()) {
            case EVENT ->
                "Tells the business that " + verb.name() + " happened, and returns the runs that this started.";
            case ACTION, COMMAND -> "Asks the business for " + verb.name() + ", and returns its result.";
        };
        return what + " Waits up to " + McpCalls.WAIT.toSeconds() + " seconds."
                + (rules.isEmpty() ? "" : " Rules: " + rules + ".");
    }

    // --- reading

    private static void addReadTools(NounModel noun, boolean isSearchable, List<McpTool> tools) {
        var name = noun.name();
        tools.add(tool(
                "list",
                name,
                "Rows of " + name + " that match, a page at a time.",
                arguments(Map.of(
                        "where", where(noun),
                        "sort", text("Fields, comma-separated, each with - in front for descending"),
                        "limit", limit(QueryString.DEFAULT_LIMIT, QueryString.MAX_LIMIT),
                        "cursor", cursor())),
                given -> Request.get(List.of("db", name), given, "where", "sort", "limit", "cursor")));
        tools.add(tool(
                "get",
                name,
                "One " + name + ", current or as of a version or time.",
                arguments(
                        Map.of(
                                "id", text("The entity's id"),
                                "version", integer("As of this version").put("minimum", 1),
                                "at", text("As of this time").put("format", "date-time")),
                        "id"),
                given -> Request.get(List.of("db", name, "id", given.path("id").asText()), given, "version", "at")));
        tools.add(tool(
                "history",
                name,
                "Every event of one " + name + " in order: what changed, when, and what caused it.",
                arguments(
                        Map.of(
                                "id", text("The entity's id"),
                                "limit", limit(QueryString.DEFAULT_LIMIT, QueryString.MAX_LIMIT),
                                "cursor", cursor()),
                        "id"),
                given -> Request.get(
                        List.of("db", name, "id", given.path("id").asText(), "history"), given, "limit", "cursor")));
        if (isSearchable) {
            tools.add(tool(
                    "search",
                    name,
                    "Rows of " + name + " that are nearest in meaning to a text, nearest first.",
                    arguments(
                            Map.of(
                                    "text", text("The text to search for"),
                                    "limit", limit(SearchRoutes.DEFAULT_LIMIT, SearchRoutes.MAX_LIMIT),
                                    "where", where(noun)),
                            "text"),
                    given -> Request.post(List.of("db", name, "search"), given)));
        }
    }

    private static McpTool tool(
            String does, String wire, String about, ObjectNode schema, Function<ObjectNode, Request> request) {
        // The pointers of a condition in a query parameter are relative to the condition.
        UnaryOperator<String> pointers = does.equals("list") ? pointer -> "/where" + pointer : UnaryOperator.identity();
        var description = describe(ToolNames.of(does, wire), wire + ", " + does, about, schema, hints(true));
        return new McpTool(description, request, pointers, rights -> rights.has(Permission.noun(READ, wire)));
    }

    private static McpTool runs() {
        var states = text("Only runs in this state");
        var words = states.putArray("enum");
        for (var state : RunState.values()) {
            words.add(state.word());
        }
        var schema = arguments(Map.of(
                "state", states,
                "rule", text("Only runs of this rule"),
                "limit", limit(QueryString.DEFAULT_LIMIT, QueryString.MAX_LIMIT),
                "cursor", cursor()));
        return new McpTool(
                describe("runs", "Runs", "Runs of rules, newest first, without their steps.", schema, hints(true)),
                given -> Request.get(List.of("runs"), given, "state", "rule", "limit", "cursor"),
                UnaryOperator.identity(),
                rights -> RequiredAccess.SEE_SOME_BUSINESS.isMetBy(rights, ""));
    }

    private static McpTool run() {
        var schema = arguments(Map.of("id", text("The run's id")), "id");
        return new McpTool(
                describe("run", "Run", "One run with every step, its error and its cause.", schema, hints(true)),
                given -> Request.get(List.of("runs", given.path("id").asText()), given),
                UnaryOperator.identity(),
                rights -> RequiredAccess.SEE_SOME_BUSINESS.isMetBy(rights, ""));
    }

    // --- descriptions

    private static ObjectNode describe(
            String name, String title, String about, ObjectNode schema, ObjectNode annotations) {
        var description = Json.object().put("name", name).put("title", title).put("description", about);
        description.set("inputSchema", schema);
        description.set("annotations", annotations);
        return description;
    }

    // The effects of a message are unknown here: rules may charge, cancel or send mail.
    private static ObjectNode hints(boolean reads) {
        return Json.object()
                .put("readOnlyHint", reads)
                .put("destructiveHint", !reads)
                .put("idempotentHint", reads)
                .put("openWorldHint", !reads);
    }

    private static ObjectNode arguments(Map<String, ObjectNode> properties, String... required) {
        var schema = Schemas.typed("object");
        var members = schema.putObject("properties");
        properties.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(property -> members.set(property.getKey(), property.getValue()));
        var names = schema.putArray("required");
        for (var name : required) {
            names.add(name);
        }
        return schema.put("additionalProperties", false);
    }

    private static ObjectNode where(NounModel noun) {
        var fields = noun.shape().fields().stream()
                .map(field -> field.name() + " (" + field.shape().word() + ")")
                .collect(Collectors.joining(", "));
        return Schemas.typed("object")
                .put(
                        "description",
                        "A condition, as {\"field\": value, \"other\": {\"$gte\": 10}}. Fields: " + fields
                                + ", version, createdAt, updatedAt. Operators: " + OPERATORS);
    }

    private static ObjectNode text(String about) {
        return Schemas.typed("string").put("description", about);
    }

    private static ObjectNode integer(String about) {
        return Schemas.typed("integer").put("description", about);
    }

    private static ObjectNode limit(int defaultValue, int max) {
        return integer("The maximum number of items")
                .put("minimum", 1)
                .put("maximum", max)
                .put("default", defaultValue);
    }

    private static ObjectNode cursor() {
        return text("The cursor of the previous page");
    }
}

package kontor.kernel.run.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.ToolNames;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Problem;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Sizes;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.step.EntitySteps;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.AgentPlan;
import kontor.sdk.words.Condition.Operator;
import kontor.sdk.words.Sort;

/** The tool with which a model looks up entities. Its condition can only narrow the rule's. */
final class ListTool implements AgentTool {
    private static final int ROWS = 20;
    private static final int MAX_ROWS = 100;
    private static final Shape.Struct ARGUMENTS = new Shape.Struct(
            Object.class,
            List.of(
                    FieldShape.plain("where", new Shape.MapOf(new Shape.Any()), false),
                    FieldShape.plain("sort", new Shape.Text(), false),
                    FieldShape.plain("limit", new Shape.Whole(32), false)),
            false);

    private final ShownFiles files;
    private final Steps steps;
    private final EntitySteps entities;
    private final NounModel noun;
    private final Filter readable;

    ListTool(AgentPlan.Rows rows, ShownFiles files, Steps steps, EntitySteps entities) {
        this.files = files;
        this.steps = steps;
        this.entities = entities;
        this.noun = entities.noun(rows.noun().name());
        this.readable = Filters.of(noun, rows.where());
    }

    @Override
    public String name() {
        return ToolNames.of("list", noun.name());
    }

    @Override
    public String source() {
        return noun.name();
    }

    @Override
    public String description() {
        var fields = noun.shape().fields().stream()
                .map(field -> field.name() + " (" + field.shape().word() + ")")
                .collect(Collectors.joining(", "));
        var operators = Stream.of(Operator.values()).map(Operator::wire).collect(Collectors.joining(" "));
        return "Looks up the rows of " + noun.name() + " that you may read. Fields: " + fields
                + ", createdAt, updatedAt."
                + " All arguments are optional. where: a condition, as {\"field\": value, \"other\": {\"$gte\": 10}},"
                + " with the operators " + operators + " $and $or $not. sort: fields, comma-separated, with - in front"
                + " for descending. limit: " + ROWS + " rows by default, at most " + MAX_ROWS + ".";
    }

    @Override
    public ObjectNode parameters() {
        return JsonSchema.forTool(ARGUMENTS);
    }

    @Override
    public JsonNode grant() {
        return Json.object().set("where", Filters.json(readable));
    }

    @Override
    public Verdict judge(ObjectNode arguments) {
        var fit = Fit.whole(arguments, ARGUMENTS, "");
        if (!fit.fits()) {
            return AgentTool.misfit(fit.problems());
        }
        var given = fit.value();
        try {
            var filter = given.hasNonNull("where")
                    ? new Filter.All(List.of(readable, Filters.parse(given.get("where"), noun)))
                    : readable;
            var sort = Filters.sorts(given.path("sort").textValue(), noun);
            int limit = Math.clamp(given.path("limit").asInt(ROWS), 1, MAX_ROWS);
            return new Permitted(() -> list(filter, sort, limit));
        } catch (KontorException e) {
            return AgentTool.misfit(List.of(new Problem("", Objects.toString(e.getMessage()))));
        }
    }

    private Outcome list(Filter filter, List<Sort<?>> sort, int limit) {
        var found = entities.list(noun, filter, sort, limit + 1, MAX_RESULT + 1);
        var result = Json.object();
        var rows = result.putArray("rows");
        long bytes = 0;
        for (var state : found) {
            bytes += Sizes.of(state);
            if (rows.size() == limit || bytes > MAX_RESULT) {
                var note = rows.isEmpty()
                        ? "the first row that matches is too large to be shown"
                        : "more rows match than are shown; narrow the condition";
                return new Outcome.Done(result.put("note", note));
            }
            var row = steps.entity(noun, state);
            files.show(noun.shape(), row);
            rows.add(row);
        }
        // It must not tell whether a row exists that the agent may not read.
        return new Outcome.Done(
                rows.isEmpty() ? result.put("note", "none of the rows that this agent may read matches") : result);
    }
}

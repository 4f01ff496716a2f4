package kontor.kernel.access;

import static kontor.kernel.access.Permission.Operation.READ;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.Names;
import kontor.kernel.access.Permission.Operation;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.Model;
import kontor.kernel.run.EmbedRule;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WriteRule;

/** The permission that a stored message, a run or a step requires. Anything unknown requires the operation on everything. */
public final class Requirements {
    private static final Permission READ_ALL = Permission.all(READ);

    private final Model model;

    public Requirements(Model model) {
        this.model = model;
    }

    /**
     * Returns the permission to read a message: on its verb, on the noun whose entity it carries, or on the business
     * whose tick it is.
     */
    public Permission toRead(Message message) {
        if (message.type().equals(HttpWrite.TYPE)
                || message.type().equals(Meaning.TYPE)
                || message.type().equals(Names.PURGED)) {
            return Permission.noun(READ, message.data().path("noun").asText());
        }
        return message.source().equals(Message.SCHEDULES) ? onRule(READ, message.subject()) : toRead(message.type());
    }

    /** Returns the permission to read all messages of a type. */
    public Permission toRead(String type) {
        var verb = model.verb(type);
        if (verb != null && verb.external()) {
            return Permission.verb(READ, verb.name());
        }
        var noun = verb == null ? null : model.noun(type.split("\\.", 2)[0]);
        return noun == null ? READ_ALL : Permission.noun(READ, noun.name());
    }

    /** Returns the permission to read or operate the runs and the schedule of a rule. */
    public Permission onRule(Operation operation, String name) {
        var rule = model.rule(name);
        // These two work on entities of every noun.
        return rule == null || name.equals(WriteRule.NAME) || name.equals(EmbedRule.NAME)
                ? Permission.all(operation)
                : Permission.business(operation, rule.business());
    }

    /** Returns the permission to read the request and the result of a step in a run of this rule. */
    public Permission toRead(StepRecord step, String rule) {
        return switch (StepKind.of(step).shown()) {
            case AS_RULE -> onRule(READ, rule);
            case AS_TARGET -> toReadTarget(step.target());
        };
    }

    /**
     * Returns the further permissions that a step needs: a transaction quotes its entities, and a turn of an agent the rows and answers of
     * its tools.
     */
    public List<Permission> toReadQuoted(StepRecord step) {
        if (StepKind.TRANSACTION.is(step)) {
            return toReadEach(step.request(), part -> part.path("noun").asText());
        }
        if (!StepKind.CALL.is(step) || !step.target().equals(Names.AGENT_TURN)) {
            return List.of();
        }
        return toReadEach(step.request().path(Names.SOURCES), JsonNode::asText);
    }

    // An erased request no longer says what the step's answer holds.
    private List<Permission> toReadEach(JsonNode list, Function<JsonNode, String> target) {
        return list.isArray()
                ? list.valueStream()
                        .map(target)
                        .distinct()
                        .map(this::toReadTarget)
                        .toList()
                : List.of(READ_ALL);
    }

    private Permission toReadTarget(String target) {
        var noun = model.noun(target.split("/", 2)[0]);
        return noun == null ? toRead(target) : Permission.noun(READ, noun.name());
    }
}

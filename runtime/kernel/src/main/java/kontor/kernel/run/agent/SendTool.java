package kontor.kernel.run.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.ToolNames;
import kontor.kernel.model.Fit;
import kontor.kernel.model.FixedValues;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Problem;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Sizes;
import kontor.kernel.model.VerbModel;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.kernel.run.step.MessageSteps;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.spi.AgentPlan;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Action;
import kontor.sdk.words.Command;
import kontor.sdk.words.Verb;
import org.jspecify.annotations.Nullable;

/** A verb as a tool. The model's arguments are checked like a message from outside. */
final class SendTool<P> implements AgentTool {
    private static final String AUDIENCE = "audience";

    private final Verb<P> verb;
    private final @Nullable String description;
    private final VerbModel model;
    private final MessageSteps messages;
    private final ToolConsent consent;
    private final ShownFiles files;
    private final SentMessages sent;
    private final String by;
    private final FixedValues fixed;

    SendTool(
            Verb<P> verb,
            @Nullable String description,
            AgentPlan plan,
            String by,
            ShownFiles files,
            SentMessages sent,
            Steps steps,
            MessageSteps messages) {
        this.verb = verb;
        this.description = description;
        this.files = files;
        this.model = sendable(verb, steps);
        this.fixed = new FixedValues(model.shape());
        this.messages = messages;
        this.consent = new ToolConsent(verb, plan, sent, steps.journal());
        this.sent = sent;
        this.by = by;
        plan.all(AgentPlan.Fixed.class).stream()
                .filter(one -> one.tool().name().equals(verb.name()))
                .forEach(one -> fix(one.component(), Json.of(one.value())));
        // A mail to an audience would read rows that the agent may not, and reach all of them.
        if (verb.payload() == Mail.class && !fixed.has(AUDIENCE)) {
            fix(AUDIENCE, Json.of(null));
        }
        files.show(model.shape(), fixed.alone());
    }

    private static VerbModel sendable(Verb<?> verb, Steps steps) {
        var model = steps.code().verb(verb.name());
        if (model == null || !model.external()) {
            throw AgentTool.misuse(
                    "has the tool " + verb.name() + ", which only the node sends; give it a declared verb");
        }
        if (model.kind() != VerbModel.Kind.EVENT && steps.code().answering(verb.name()) == null) {
            throw AgentTool.misuse("has the tool " + verb.name() + ", which no rule carries out; load that business");
        }
        return model;
    }

    private void fix(String component, JsonNode value) {
        var field = model.shape().field(component);
        if (field == null) {
            var names = model.shape().fields().stream().map(FieldShape::name).toList();
            throw AgentTool.misuse("fixes '" + component + "' of " + verb.name() + ", whose components are " + names);
        }
        var fit = Fit.field(value, field, "");
        if (!fit.fits()) {
            throw AgentTool.misuse("fixes '" + component + "' of " + verb.name() + " with a value that does not fit: "
                    + fit.problems().getFirst().detail());
        }
        fixed.fix(field.name(), fit.value());
    }

    @Override
    public String name() {
        return ToolNames.of("send", verb.name());
    }

    @Override
    public String source() {
        return verb.name();
    }

    @Override
    public String description() {
        return description != null
                ? description
                : switch (model.kind()) {
                    case EVENT -> "Tells the business that " + verb.name() + " happened.";
                    case ACTION -> "Asks the business for " + verb.name() + ", without waiting for the outcome.";
                    case COMMAND -> "Asks the business for " + verb.name() + ", and returns its answer.";
                };
    }

    private List<FieldShape> freeFields() {
        return model.shape().fields().stream()
                .filter(field -> !fixed.has(field.name()))
                .toList();
    }

    @Override
    public ObjectNode parameters() {
        return JsonSchema.forTool(new Shape.Struct(verb.payload(), freeFields(), false));
    }

    @Override
    public JsonNode grant() {
        var free = freeFields().stream().map(FieldShape::name).toList();
        return Json.object().<ObjectNode>set("arguments", Json.of(free)).set("fixed", fixed.alone());
    }

    @Override
    public Verdict judge(ObjectNode arguments) {
        var conflict = fixed.conflictIn(arguments);
        if (conflict != null) {
            return new Stopped(Code.AGENT_CALL_FORBIDDEN, "'" + conflict + "' is set by the business; leave it out");
        }
        var fit = Fit.whole(fixed.appliedTo(arguments), model.shape(), "");
        return fit.fits() ? judgeFitting(fit.value()) : AgentTool.misfit(fit.problems());
    }

    private Verdict judgeFitting(JsonNode data) {
        P payload;
        try {
            Optional.ofNullable(model.subjectOf(data)).ifPresent(id -> Admission.checkId(id, "/" + model.subject()));
            payload = Values.of(data, verb.payload());
        } catch (KontorException e) {
            return AgentTool.misfit(List.of(new Problem("", Objects.toString(e.getMessage()))));
        }
        var foreign = files.foreignIn(model.shape(), data);
        if (foreign != null) {
            return new Stopped(Code.AGENT_CALL_FORBIDDEN, foreign + ": this agent was not given that file");
        }
        var stopped = consent.objection(payload);
        return stopped != null ? stopped : new Permitted(() -> messages.inTheNameOf(by, () -> send(payload)));
    }

    private Outcome send(P payload) {
        if (verb instanceof Command<P, ?> command) {
            sent.addCommand(verb.name());
            return answer(messages.ask(command, payload));
        }
        sent.add(
                verb instanceof Action<P> action
                        ? messages.act(action, payload, null)
                        : messages.send(verb, payload, null),
                verb.name());
        return new Done(Json.object().put("accepted", true));
    }

    private Outcome answer(Outcome outcome) {
        return switch (outcome) {
            case Done(var value) -> new Done(shown(value));
            case Refused(var code, var detail, var _)
            when Refusals.isAnswer(code, true) ->
                new Refused(code, Code.REFUSED_BY_RULE.is(code) ? detail : Refusals.withoutDetails(code));
            // A command whose run has failed may be done in part, so the model must not try it again.
            case Refused failed -> throw failed.thrown();
        };
    }

    private JsonNode shown(JsonNode answer) {
        if (Sizes.of(answer) > MAX_RESULT) {
            return Json.object().put("note", "it is done, but its answer is too long to be shown");
        }
        var shown = model.withoutSecrets(answer);
        if (model.reply() != null) {
            files.show(model.reply(), shown);
        }
        return shown;
    }
}

package kontor.kernel.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.kernel.Names;
import kontor.kernel.entity.CommandTranslation;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.Erased;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Problem;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;
import kontor.kernel.model.WebhookWords;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Writes to entities over HTTP. They are validated here, and then executed in a run like any other write. */
public final class HttpWrite {
    /** The type of the message that carries such a write. */
    public static final String TYPE = Names.WRITE;
    /** The source of that message. */
    public static final String SOURCE = "/http/db";

    /**
     * The member of the message's data that requests forgetting the person, and the name of the operation that only
     * forgets.
     */
    public static final String FORGET = "forget";

    /** The member of the data of a write that starts no rules, and of the message that asks for its embedding. */
    public static final String NO_RULES = "noRules";

    /**
     * The version that a write without rules demands of a node that does not know such writes. No entity has it, so that
     * node refuses the write (KON-2412) instead of starting the rules.
     */
    public static final long NO_VERSION = Long.MAX_VALUE;

    /** The member of the data of a write that is allowed only within a condition. */
    private static final String WITHIN = "within";

    /** The member of the data of a creation that must not follow a deletion. */
    private static final String UNWRITTEN = "unwritten";

    private static final Map<String, Change.Kind> WORDS = Map.of(
            "$set", Change.Kind.SET,
            "$inc", Change.Kind.ADD,
            "$append", Change.Kind.APPEND,
            "$remove", Change.Kind.REMOVE);

    private HttpWrite() {}

    /**
     * The caller and the precondition of a write.
     *
     * @param key the message's id: the {@code Idempotency-Key}, or a new id
     * @param now the current time
     * @param by the caller; null if unknown
     * @param ifMatch the version that the entity must have; -1 if it only has to exist; null for no precondition
     * @param traceparent the caller's trace context as it was sent; ignored if invalid
     */
    public record Asked(
            String key,
            Instant now,
            @Nullable String by,
            @Nullable Long ifMatch,
            @Nullable String traceparent) {
        /** Creates a request without a trace. */
        public Asked(String key, Instant now, @Nullable String by, @Nullable Long ifMatch) {
            this(key, now, by, ifMatch, null);
        }
    }

    /** Returns the message that creates an entity. Refused (KON-1422) if the state does not fit. */
    public static Message create(NounModel noun, String id, JsonNode body, Asked asked) {
        if (!body.isObject()) {
            throw Refusal.at(Code.BODY_MISFIT, "", "expected an object with the fields of " + noun.name());
        }
        Admission.checkId(id, "/id");
        var state = ((ObjectNode) body).deepCopy().put("id", id);
        var fit = Fit.whole(state, noun.shape(), "");
        if (!fit.fits()) {
            throw Refusal.misfit(Code.BODY_MISFIT, noun.name(), fit.problems());
        }
        return createChecked(noun, id, fit.value(), asked);
    }

    /** Returns the message that creates an entity with a state that the caller has checked. Internal. */
    public static Message createChecked(NounModel noun, String id, JsonNode state, Asked asked) {
        return message(noun, id, Json.object().put("op", "create").<ObjectNode>set("entity", state), asked);
    }

    /** Like {@link #createChecked}, but the entity refuses it (KON-2412) if it has ever been written. */
    @ApiStatus.Internal
    public static Message createFirst(NounModel noun, String id, JsonNode state, Asked asked) {
        var data = Json.object().put("op", "create").put(UNWRITTEN, true);
        return message(noun, id, data.<ObjectNode>set("entity", state), asked);
    }

    /** Returns the message that changes some fields. Refused (KON-1422) if they do not fit. */
    public static Message update(NounModel noun, String id, JsonNode body, Asked asked) {
        if (!body.isObject()) {
            throw Refusal.at(Code.BODY_MISFIT, "", "expected an object with the fields to change");
        }
        var changes = (ArrayNode) Json.of(List.of());
        var problems = new ArrayList<Problem>();
        for (var member : body.properties()) {
            change(noun, member.getKey(), member.getValue(), changes, problems);
        }
        if (!problems.isEmpty()) {
            throw Refusal.misfit(Code.BODY_MISFIT, noun.name(), problems);
        }
        return message(noun, id, Json.object().put("op", "update").<ObjectNode>set("changes", changes), asked);
    }

    /** Returns the message that deletes an entity. */
    public static Message delete(NounModel noun, String id, Asked asked) {
        return message(noun, id, Json.object().put("op", "delete"), asked);
    }

    /** Returns the message that forgets a person, after deleting the entity if {@code deletes} is set. */
    public static Message forget(NounModel noun, String id, boolean deletes, Asked asked) {
        return message(
                noun, id, Json.object().put("op", deletes ? "delete" : FORGET).put(FORGET, true), asked);
    }

    /** Returns a write of this class as one that starts no rules. */
    public static Message withoutRules(Message write) {
        var data = write.data().<ObjectNode>deepCopy();
        var own = data.putObject(NO_RULES);
        if (data.has("ifMatch")) {
            own.set("ifMatch", data.get("ifMatch"));
        }
        data.put("ifMatch", NO_VERSION);
        return write.as(TYPE, data).identifiedBy(Ids.hash(write.hash(), NO_RULES));
    }

    /**
     * Returns an update or a deletion that its entity refuses (KON-2416) unless it meets a condition, in the JSON form of a filter. An update
     * must meet it afterwards, too. A node that does not know such writes refuses them because of {@link #NO_VERSION}.
     */
    @ApiStatus.Internal
    public static Message within(Message write, JsonNode where) {
        var data = write.data().<ObjectNode>deepCopy();
        var own = data.putObject(WITHIN).<ObjectNode>set("where", where);
        if (data.has("ifMatch")) {
            own.set("ifMatch", data.get("ifMatch"));
        }
        // The hash stays, so that a retry is recognised after the policy or the caller's claims have changed.
        return write.as(TYPE, data.put("ifMatch", NO_VERSION));
    }

    /** Whether a message is part of a write without rules, so that a rule which listens to everything must not hear it. */
    public static boolean isWithoutRules(Message message) {
        return (message.type().equals(TYPE) || message.type().equals(Meaning.TYPE))
                && message.data().has(NO_RULES);
    }

    /** Translates a write of any release into the names of a model. */
    static Message translate(Message write, Model model) {
        var noun = model.noun(write.data().path("noun").asText());
        if (noun == null || write.hash().equals(Erased.HASH)) {
            return write;
        }
        var data = write.data().<ObjectNode>deepCopy().put("noun", noun.name());
        if (data.has("entity")) {
            data.set("entity", Translation.value(noun.shape(), data.get("entity")));
        }
        if (data.has("changes")) {
            var changes = Json.list();
            CommandTranslation.changes(noun, changes(data.get("changes")))
                    .forEach(change -> changes.add(json(change.field(), change.kind(), change.value())));
            data.set("changes", changes);
        }
        return write.as(TYPE, data);
    }

    private static JsonNode json(String field, Change.Kind kind, JsonNode value) {
        return Json.object().put("field", field).put("kind", kind.name()).set("value", value);
    }

    private static void change(NounModel noun, String name, JsonNode value, ArrayNode changes, List<Problem> problems) {
        var pointer = "/" + Fit.escape(name);
        var field = noun.shape().field(name);
        if (field == null || name.equals("id")) {
            var known = noun.fields().stream().map(FieldShape::name).toList();
            problems.add(new Problem(
                    pointer,
                    field != null
                            ? "an id never changes"
                            : "unknown field; "
                                    + Nearest.hint(name, known, "the fields are " + String.join(", ", known))));
            return;
        }
        var operator = value instanceof ObjectNode object && object.size() == 1
                ? object.fieldNames().next()
                : "";
        if (operator.startsWith("$") && !WORDS.containsKey(operator)) {
            problems.add(new Problem(
                    pointer + "/" + operator, "unknown operator; expected one of $set $inc $append $remove"));
            return;
        }
        var kind = WORDS.getOrDefault(operator, Change.Kind.SET);
        var given = operator.startsWith("$") ? value.get(operator) : value;
        var at = operator.startsWith("$") ? pointer + "/" + operator : pointer;
        if (given.isNull() && kind != Change.Kind.SET) {
            problems.add(new Problem(at, operator + " needs a value; null as the field itself clears it"));
            return;
        }
        var fit = Fit.field(given, operand(field, kind), at);
        problems.addAll(fit.problems());
        changes.add(json(field.name(), fit.value().isNull() ? Change.Kind.CLEAR : kind, fit.value()));
    }

    private static FieldShape operand(FieldShape field, Change.Kind kind) {
        var shape = switch (kind) {
            case APPEND, REMOVE -> field.shape() instanceof Shape.ListOf list ? list.element() : field.shape();
            case ADD -> field.shape() instanceof Shape.Whole ? new Shape.Decimal() : field.shape();
            case SET, CLEAR -> field.shape();
        };
        var operand = FieldShape.plain(field.name(), shape, field.required());
        // The entity checks the result of the other changes.
        return kind == Change.Kind.SET ? operand.with(field.form()) : operand;
    }

    private static Message message(NounModel noun, String id, ObjectNode data, Asked asked) {
        if (WebhookWords.isInternal(noun.shape().type())) {
            throw Refusal.at(
                    Code.SUBSCRIPTION_NOT_WRITABLE,
                    "",
                    noun.name() + " is written by the node alone; use /subscriptions");
        }
        if (noun.shape().type() == CheckoutLink.class) {
            throw Refusal.at(
                    Code.INVALID_CHECKOUT,
                    "",
                    noun.name() + " is written by the node alone; send CheckoutLink.request or CheckoutLink.cancel");
        }
        data.put("noun", noun.name()).put("id", id);
        if (asked.ifMatch() != null) {
            data.put("ifMatch", asked.ifMatch());
        }
        var text = Json.text(data);
        Admission.refuseTooLarge(text, "", "the entity");
        return Message.of(asked.key(), SOURCE, TYPE, id, asked.now(), data, Ids.hash(TYPE, id, text))
                .causedBy(Cause.ofCaller(asked.by() == null ? "anonymous" : asked.by()))
                .within(asked.traceparent());
    }

    /** Returns the entity command in the data of a message of this type. */
    public static EntityCommand command(JsonNode data) {
        var command = switch (data.get("op").asText()) {
            case "create" -> new EntityCommand.Create((ObjectNode) data.get("entity"));
            case "update" -> new EntityCommand.Update(changes(data.get("changes")), false);
            default -> new EntityCommand.Delete();
        };
        var version =
                (data.has(NO_RULES) ? data.get(NO_RULES) : data.has(WITHIN) ? data.get(WITHIN) : data).get("ifMatch");
        var checked = version == null ? command : new EntityCommand.IfVersion(command, version.asLong());
        if (data.has(UNWRITTEN)) {
            checked = new EntityCommand.Sequence(List.of(EntityCommand.Expect.UNWRITTEN, checked));
        }
        if (data.has(WITHIN)) {
            var condition = new EntityCommand.Require(data.get(WITHIN).get("where"));
            return new EntityCommand.Sequence(
                    command instanceof EntityCommand.Delete
                            ? List.of(condition, checked)
                            : List.of(condition, checked, condition));
        }
        return data.has(NO_RULES) ? new EntityCommand.WithoutRules(checked) : checked;
    }

    /** Returns the changes in the data of a message of this type. */
    public static List<FieldChange> changes(JsonNode changes) {
        return FieldChange.in(changes);
    }
}

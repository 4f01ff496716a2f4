package kontor.kernel.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.Names;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.sdk.spi.Code;

/**
 * The keys and the priority of a run's message.
 *
 * @param keys by the name of the gate; one that is missing is the empty key
 */
public record RunKeys(Map<String, String> keys, int priority) {
    static final RunKeys NONE = new RunKeys(Map.of(), 0);

    /** The member of a page's data that has the keys of the page's parent. */
    private static final String INHERITED = "flow";

    /** Calls the author's functions, which may throw. The rows of an {@code each} have the keys of their parent. */
    public static RunKeys of(Model model, RuleModel rule, Message given) {
        if (given.type().equals(Names.PAGE)) {
            var inherited = given.data().get(INHERITED);
            return inherited == null ? NONE : Wire.of(inherited, RunKeys.class);
        }
        var flow = rule.flow();
        var message = model.translate(given);
        var keys = new TreeMap<String, String>();
        keys.put(GateId.TURN, turn(model, flow, message));
        for (var limit : flow.limits()) {
            if (limit.key() != null) {
                keys.put(limit.name(), Key.of(model, limit.key(), message));
            }
        }
        keys.replaceAll((_, key) -> model.personal().mayReveal(message, key) ? GateId.concealed(key) : key);
        return new RunKeys(keys, flow.priority() == null ? 0 : flow.priority().applyAsInt(message));
    }

    /**
     * Calls the author's functions under a guard.
     *
     * @throws Guard.Failure if one of them has no value
     */
    public static RunKeys of(Model model, RuleModel rule, Message message, Guard guard) {
        var needed = hasFunctions(rule.flow()) && !message.type().equals(Names.PAGE);
        return (needed ? guard : Guard.INLINE)
                .call(model.release(), rule.name(), message, () -> of(model, rule, message));
    }

    private static boolean hasFunctions(FlowControl flow) {
        return flow.turnKey() != null
                || flow.priority() != null
                || flow.limits().stream().anyMatch(limit -> limit.key() != null);
    }

    /** Returns the error of a new run that has no keys. */
    public static Outcome.Refused error(Guard.Failure failure) {
        return new Outcome.Refused(
                        Code.FLOW_KEY_FAILED,
                        "a key or priority of the rule's flow control " + failure.getMessage()
                                + "; it must be a quick, pure function of the payload. Fix it, and retry the run")
                .at(failure.stackTrace());
    }

    /** Like {@link #orDefault(Model, RuleModel, Message, Guard)}, without a time limit. */
    public static RunKeys orDefault(Model model, RuleModel rule, Message message) {
        return orDefault(model, rule, message, Guard.INLINE);
    }

    /** Like {@link #of}, for a run that has begun: it must continue, even if newer code cannot read its message. */
    public static RunKeys orDefault(Model model, RuleModel rule, Message message, Guard guard) {
        try {
            return of(model, rule, message, guard);
        } catch (Guard.Failure e) {
            return rule.flow().turnKey() == null && rule.flow().collect() == null
                    ? new RunKeys(Map.of(GateId.TURN, message.subject()), 0)
                    : NONE;
        }
    }

    private static String turn(Model model, FlowControl flow, Message message) {
        if (flow.turnKey() != null) {
            return Key.of(model, flow.turnKey(), message);
        }
        var forAll =
                flow.collect() instanceof FlowControl.Batch || (flow.collect() != null && hasNoSubject(model, message));
        return forAll ? "" : message.subject();
    }

    private static boolean hasNoSubject(Model model, Message message) {
        var verb = model.verb(message.type());
        return verb != null && verb.subject() == null && message.subject().equals(message.id());
    }

    /** The key by which runs take turns, and messages are debounced and batched. */
    public String turn() {
        return key(GateId.TURN);
    }

    String key(String gate) {
        return keys.getOrDefault(gate, "");
    }

    /** Gives the data of a page the keys that an earlier form of it had. */
    public static JsonNode inherit(JsonNode earlier, JsonNode page) {
        return earlier.has(INHERITED) ? ((ObjectNode) page).set(INHERITED, earlier.get(INHERITED)) : page;
    }

    /** Adds these keys to the data of a page. */
    public JsonNode addTo(JsonNode page) {
        return ((ObjectNode) page).set(INHERITED, Wire.tree(this));
    }
}

package kontor.kernel.flow;

import kontor.kernel.message.Ids;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;

/**
 * The identity of a gate in the whole cluster.
 *
 * @param scope the rule's first name, or the group that shares the limit
 * @param name {@link #TURN}, or the name of a limit
 * @param key empty for a gate without keys
 */
public record GateId(String scope, String name, String key) {
    /** The gate at which runs take turns, and messages are debounced and batched. */
    public static final String TURN = "turn";

    /** The turn of a rule for a key. */
    public static GateId turn(Model model, String rule, String key) {
        return new GateId(model.firstNameOf(rule), TURN, FlowControls.text(key));
    }

    /** The scope of a rule's limits. */
    public static String scopeOfLimits(Model model, RuleModel rule) {
        var group = rule.flow().group();
        return group == null ? model.firstNameOf(rule.name()) : "shared " + group;
    }

    public boolean isTurn() {
        return name.equals(TURN);
    }

    /** The shard that owns the gate. A key that is a subject keeps the gate next to that subject's runs. */
    public int shard(int shards) {
        return Ids.shard(key.isEmpty() ? scope : key, shards);
    }
}

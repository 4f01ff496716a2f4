package kontor.kernel.flow;

import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/** Plans the gates of a run: first its turn, then its limits. All runs take them in this order, so they cannot deadlock. */
public final class Routes {
    /** The bytes that a message adds to the steps of a batch, in addition to its data and identity. */
    private static final int OVERHEAD = 100;

    private Routes() {}

    /** Whether a run passes the gate of its turn. */
    public static boolean needsTurn(RuleModel rule, RunRecord run) {
        var flow = rule.flow();
        // A sent message without a subject has its own id as subject, which no other message has.
        var alone = flow.turnKey() == null
                && run.source().equals(Message.RUNS)
                && run.subject().equals(run.message());
        return run.row() == null && (flow.collect() != null || !(rule.options().parallel() || alone));
    }

    public static Stage turn(Model model, RuleModel rule, RunKeys keys) {
        var gate = new GateId(GateId.scopeOfTurn(model, rule), GateId.TURN, GateId.text(keys.key(GateId.TURN)));
        return new Stage(gate, rule.options().parallel() ? Integer.MAX_VALUE : 1, null);
    }

    /** Returns the limits of a run; without its throttles if it only continues after a sleep or wait. */
    public static List<Stage> limits(Model model, RuleModel rule, RunKeys keys, boolean throttled) {
        var scope = GateId.scopeOfLimits(model, rule);
        return rule.flow().limits().stream()
                .filter(limit -> throttled || limit.period() == null)
                .map(limit -> new Stage(
                        new GateId(scope, limit.name(), keys.key(limit.name())), limit.permits(), limit.period()))
                .toList();
    }

    /** Whether a pass has the gates that the rule requires now. Keys are not compared: an impure function would never agree. */
    public static boolean isCurrent(Pass pass, Model model, RuleModel rule, RunRecord run) {
        var wanted = limits(model, rule, RunKeys.NONE, pass.terms().throttled()).stream()
                .map(Stage::gate)
                .toList();
        var planned = pass.route().stream()
                .map(Stage::gate)
                .filter(gate -> !gate.isTurn())
                .map(gate -> new GateId(gate.scope(), gate.name(), ""))
                .toList();
        return planned.equals(wanted) && (pass.holdsTurn() || !needsTurn(rule, run));
    }

    /**
     * Returns the customer that a run belongs to, as far as its rule shows: the key of its first limit, otherwise its
     * subject.
     */
    public static String lane(List<Stage> limits, RunRecord run) {
        return limits.isEmpty() || limits.getFirst().gate().key().isEmpty()
                ? run.subject()
                : limits.getFirst().gate().key();
    }

    /** Returns a new run's message for the gate that debounces or batches it, or at which it may join a run; otherwise null. */
    public static GateRequest.@Nullable Item item(RuleModel rule, Message message) {
        if (rule.flow().collect() == null && !rule.flow().openRuns().areJoined()) {
            return null;
        }
        long bytes = OVERHEAD + Sizes.of(message.data()) + Sizes.ofText(message.source()) + Sizes.ofText(message.id());
        return new GateRequest.Item(message.source(), message.id(), message.accepted(), bytes);
    }
}

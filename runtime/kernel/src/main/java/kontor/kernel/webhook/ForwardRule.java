package kontor.kernel.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.Names;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.run.RunRecord;
import kontor.kernel.webhook.Outgoing.EventRef;
import kontor.kernel.webhook.Outgoing.Targets;
import kontor.sdk.spi.Run;

/**
 * The rule that queues an event for its subscriptions. It listens only to types that have a subscription
 * ({@link kontor.kernel.model.Model#forward}). Its run is stored with the event, so no event is lost. The run keeps its
 * turn, so the events of a subject are queued in order.
 */
public final class ForwardRule {
    /** The rule's name. */
    public static final String NAME = Names.FORWARD_RULE;

    private ForwardRule() {}

    /**
     * Whether a run may read the data of its message. This rule's runs do not, so they are nobody's: one that ended with
     * a forgotten person would leave a gap in a queue, and the events of all others would wait behind it.
     */
    public static boolean readsData(RunRecord run) {
        return !run.rule().equals(NAME);
    }

    public static RuleModel model() {
        return new RuleModel(
                NAME,
                "Kontor",
                new Listens.ToAny(null),
                new RuleModel.Options(SubscriptionRules.RETRY, null, false, true),
                "1",
                _ -> true,
                ForwardRule::forward);
    }

    private static JsonNode forward(Message message) {
        var event = EventRef.of(message);
        var found = Run.current().call(Outgoing.CONNECTOR, Outgoing.TARGETS, event, Targets.class);
        found.targets().forEach(target -> DeliveryQueues.add(target, event));
        return Json.of(null);
    }
}

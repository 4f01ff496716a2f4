package kontor.kernel.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import kontor.kernel.Names;
import kontor.sdk.builtin.VocabularyIndex;
import kontor.sdk.builtin.Webhook;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;

/**
 * The built-in words of webhooks. A business that predates these words may use the same names. It then keeps them, and
 * the node disables webhooks in that direction.
 */
public final class WebhookWords {
    private final boolean receives;
    private final boolean sends;

    WebhookWords(Collection<Index> indexes) {
        Set<String> verbs = new HashSet<>();
        Set<String> nouns = new HashSet<>();
        for (var index : indexes) {
            if (!(index instanceof VocabularyIndex)) {
                index.verbs().forEach(verb -> verbs.add(verb.name()));
                index.nouns().forEach(noun -> nouns.add(noun.name()));
            }
        }
        verbs.forEach(verb -> nouns.add(verb.substring(0, verb.indexOf('.'))));
        this.receives = !verbs.contains(Names.WEBHOOK_RECEIVED);
        this.sends = WebhookRecords.NOUNS.stream().map(Class::getSimpleName).noneMatch(nouns::contains);
    }

    /** Whether only the node sends messages with this payload, and writes entities of this record. */
    public static boolean isInternal(Class<?> record) {
        return WebhookRecords.isInternal(record);
    }

    /**
     * Whether messages with this payload form a chain for as long as there is work, and so are exempt from the limit on
     * consecutive sends.
     */
    public static boolean isChained(Class<?> payload) {
        return WebhookRecords.isChained(payload);
    }

    /** Whether a model has the built-in {@code Webhook.received}. */
    public static boolean receives(Model model) {
        var verb = model.verb(Names.WEBHOOK_RECEIVED);
        return verb != null && verb.shape().type() == Webhook.Received.class;
    }

    /** Whether a model has subscriptions. */
    public static boolean sends(Model model) {
        return model.rule(Names.FORWARD_RULE) != null;
    }

    boolean keeps(Noun<?> noun) {
        return sends || !WebhookRecords.isOutgoing(noun.type());
    }

    boolean keeps(Verb<?> verb) {
        return verb.payload() == Webhook.Received.class
                ? receives
                : sends || !WebhookRecords.isOutgoing(verb.payload());
    }

    boolean keeps(String rule) {
        return sends || !rule.startsWith(Names.SUBSCRIPTION_RULES);
    }
}

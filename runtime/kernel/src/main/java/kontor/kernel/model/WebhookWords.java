package kontor.kernel.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import kontor.sdk.builtin.VocabularyIndex;
import kontor.sdk.builtin.Webhook;
import kontor.sdk.words.Index;
import kontor.sdk.words.Verb;

/**
 * The built-in words of webhooks. Businesses that are older than these words may have their names: then the business keeps the
 * name, and the node goes without that part of its webhooks.
 */
public final class WebhookWords {
    private final Set<String> taken = new HashSet<>();

    WebhookWords(Collection<Index> indexes) {
        for (var index : indexes) {
            if (!(index instanceof VocabularyIndex)) {
                index.verbs().forEach(verb -> taken.add(verb.name()));
            }
        }
    }

    /** Whether only the node sends messages with this payload. */
    public static boolean isInternal(Class<?> payload) {
        return payload == Webhook.Received.class;
    }

    /** Whether a model has the built-in {@code Webhook.received}. */
    public static boolean receives(Model model) {
        var verb = model.verb(kontor.sdk.builtin.$.Webhook.received.name());
        return verb != null && verb.shape().type() == Webhook.Received.class;
    }

    boolean keeps(Verb<?> verb) {
        return verb.payload() != Webhook.Received.class || !taken.contains(verb.name());
    }
}

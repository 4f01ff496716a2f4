package kontor.kernel.model;

import java.util.Collection;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;

/** The built-in words of checkout links. A business that predates them may have a noun of the same name, and then has no links. */
final class CheckoutWords {
    private static final String RULES = "BuiltIn.Checkout.";

    private final boolean taken;
    private final boolean hasWebhooks;

    CheckoutWords(Collection<Index> indexes, WebhookWords webhooks) {
        taken = TakenNames.include(indexes, CheckoutLink.class);
        hasWebhooks = webhooks.keeps($.Webhook.received);
    }

    /** Whether only the node sends this verb. */
    static boolean isInternal(Verb<?> verb) {
        return verb.payload() == CheckoutLink.Advance.class;
    }

    boolean keeps(Noun<?> noun) {
        return !taken || noun.type() != CheckoutLink.class;
    }

    boolean keeps(Verb<?> verb) {
        return !taken || verb.payload().getNestHost() != CheckoutLink.class;
    }

    boolean keeps(String rule) {
        return !rule.startsWith(RULES) || (!taken && (hasWebhooks || !rule.equals(RULES + "webhook")));
    }
}

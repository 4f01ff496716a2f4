package kontor.kernel.model;

import kontor.kernel.Names;
import kontor.kernel.message.Message;

/**
 * The test of a rule that listens to one sender.
 *
 * @param sender the name of a webhook, or the source of any other message
 * @param rest the rule's own test
 */
public record SenderFilter(String sender, RuleModel.When rest) implements RuleModel.When {
    @Override
    public boolean test(Message message) {
        return isFrom(sender, message) && rest.test(message);
    }

    static boolean isFrom(String sender, Message message) {
        return sender.equals(
                message.type().equals(Names.WEBHOOK_RECEIVED)
                        ? message.data().path("name").asText()
                        : message.source());
    }
}

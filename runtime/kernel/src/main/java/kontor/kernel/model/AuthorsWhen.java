package kontor.kernel.model;

import kontor.kernel.message.Message;

/**
 * The test of a rule that has {@code when(...)}, which is a business's code.
 *
 * @param code decodes the payload, and tests it
 */
public record AuthorsWhen(RuleModel.When code) implements RuleModel.When {
    @Override
    public boolean test(Message message) {
        return code.test(message);
    }

    /** Whether this test calls a business's code for the message. */
    public static boolean isCalled(RuleModel.When when, Message message) {
        return when instanceof SenderFilter(var sender, var rest)
                ? rest instanceof AuthorsWhen && SenderFilter.isFrom(sender, message)
                : when instanceof AuthorsWhen;
    }
}

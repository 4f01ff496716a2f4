package kontor.kernel;

import org.jetbrains.annotations.ApiStatus;

/** The stored names that a lower layer has to recognise, though their meaning is defined in a higher one. Internal. */
public final class Names {
    /** The rule that carries out the writes over HTTP. */
    public static final String WRITE_RULE = "Kontor.write";

    /** The type of the message that carries a write over HTTP. */
    public static final String WRITE = "kontor.write";

    /** The type of the message that tells the readers of the log that an entity was purged. */
    public static final String PURGED = "kontor.purged";

    /** The type of the message of a schedule. */
    public static final String TICK = "kontor.tick";

    /** The type of the message that carries a page of an {@code each}. */
    public static final String PAGE = "kontor.each";

    /** The member of a message about a written field that has the field's previous value. */
    public static final String BEFORE = "$before";

    /** The member of an imported row with the version that its entity must have. */
    public static final String VERSION = "$version";

    /** The type of the message that a verified webhook becomes. */
    public static final String WEBHOOK_RECEIVED = "Webhook.received";

    /** The type of the message that records the id under which a signed content first arrived. */
    public static final String WEBHOOK_SEEN = "kontor.webhookSeen";

    /** The start of the sources of webhooks' messages. */
    public static final String WEBHOOK_SOURCE = "urn:kontor:webhook:";

    /** The prefix of the rules that every node has. */
    public static final String BUILT_IN_RULES = "BuiltIn.";

    /** The prefix of the rules of subscriptions. */
    public static final String SUBSCRIPTION_RULES = "BuiltIn.Webhooks.";
    /** The prefix of the rules that compare the books with Stripe. */
    public static final String RECONCILIATION_RULES = "BuiltIn.Reconciliation.";

    /** The rule that forwards events to subscriptions. */
    public static final String FORWARD_RULE = SUBSCRIPTION_RULES + "forward";

    /** The target of the step in which the model of an agent takes a turn. */
    public static final String AGENT_TURN = "ai.turn";

    /** The member with the whole dialogue, which the connector gets beside the recorded request of such a step. */
    public static final String DIALOGUE = "$dialogue";

    /** The member of such a request with the nouns and verbs whose data the turn may quote. */
    public static final String SOURCES = "sources";

    /** The answer to a task. */
    @ApiStatus.Internal
    public static final String TASK_COMPLETED = "Task.completed";

    /** Among the types that a rule waits for, the answers to tasks that its run creates. These cannot precede their tasks. */
    @ApiStatus.Internal
    public static final String OWN_TASKS = "tasks";

    private Names() {}
}

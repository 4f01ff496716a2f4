package kontor.sdk.builtin;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * A question to an agent and its answer, which the agent sees again when the conversation continues.
 *
 * @param id the id
 * @param agent the agent's name
 * @param conversation the conversation's id
 * @param number its place in the conversation, from 1
 * @param question the question
 * @param answer the answer; a record is written as JSON. It is {@link #UNANSWERED} for a question that has none, or none yet
 * @param calls the messages that the agent has sent for the question, one on each line; null if there are none
 */
@Noun
public record AgentExchange(
        String id,
        String agent,
        @Indexed String conversation,
        long number,
        String question,
        String answer,
        @Nullable String calls) {
    /** The answer of a question that has ended without one, or that the agent is still working on. */
    public static final String UNANSWERED = "(This question got no answer.)";

    /** Creates an exchange in which the agent has sent nothing. */
    public AgentExchange(String id, String agent, String conversation, long number, String question, String answer) {
        this(id, agent, conversation, number, question, answer, null);
    }
}

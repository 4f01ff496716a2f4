package kontor.sdk.builtin;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * A question to an agent and its answer, which the agent sees again when the conversation continues.
 *
 * @param id the id
 * @param agent the agent's name
 * @param conversation the conversation's id
 * @param number its place in the conversation, from 1
 * @param question the question
 * @param answer the answer; a record is written as JSON
 */
@Noun
public record AgentExchange(
        String id, String agent, @Indexed String conversation, long number, String question, String answer) {}

package kontor.sdk;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.sdk.spi.AgentPlan;
import kontor.sdk.spi.AgentPlan.Clause;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/**
 * A language model that works towards an answer with the business's own verbs and rows:
 *
 * <pre>{@code
 * var reply = ai.agent("You rent out machines. Be brief.")
 *     .tools($.Machine.available, $.Machine.book)
 *     .fixing($.Machine.book, "customer", ask.customer())
 *     .reading($.Rental, $.Rental.customer.is(ask.customer()))
 *     .approving($.Machine.book, "clerks@yard.example", booking -> booking.days() > 7)
 *     .budget(12, money("0.50"))
 *     .conversation(ask.customer())
 *     .ask(ask.text(), Reply.class);
 * }</pre>
 *
 * <p>Each turn of the model and each call of a tool is a recorded step. The node enforces the limits, whatever the
 * model asks for. Every method but {@code ask} returns a copy.
 */
public final class AiAgent {
    private final AgentPlan plan;

    AiAgent(AgentPlan plan) {
        this.plan = plan;
    }

    private AiAgent with(Stream<? extends Clause> more) {
        var clauses = Stream.<Clause>concat(plan.clauses().stream(), more).toList();
        return new AiAgent(new AgentPlan(plan.instructions(), plan.model(), plan.maxTokens(), plan.files(), clauses));
    }

    private AiAgent with(Clause clause) {
        return with(Stream.of(clause));
    }

    /** Names the agent in histories, as {@code agent:NAME}; the default is its rule's name. Each name has its own conversations. */
    public AiAgent named(String name) {
        return with(new AgentPlan.Name(name));
    }

    /** Lets the model send these commands, actions or events. It gets a command's answer or refusal. */
    public AiAgent tools(Verb<?>... verbs) {
        return with(Stream.of(verbs).map(verb -> new AgentPlan.Tool(verb, null)));
    }

    /** Lets the model send a verb, and tells it what the verb is for. */
    public AiAgent tool(Verb<?> verb, String description) {
        return with(new AgentPlan.Tool(verb, description));
    }

    /** Sets a component of a tool's payload. The model neither sees it nor can change it. */
    public AiAgent fixing(Verb<?> tool, String component, @Nullable Object value) {
        return with(new AgentPlan.Fixed(tool, component, value));
    }

    /**
     * Lets only those calls of a tool through that pass a test, which may read entities.
     *
     * @param otherwise the reason that the model is given for any other call
     */
    public <P> AiAgent allowing(Verb<P> tool, Predicate<P> test, String otherwise) {
        return with(new AgentPlan.Guard<>(tool, test, otherwise));
    }

    /** Lets the model look up the entities that meet all the conditions, with all their fields. */
    @SafeVarargs
    public final <E> AiAgent reading(Noun<E> noun, Condition<E>... conditions) {
        return with(new AgentPlan.Rows(noun, new Where<>(List.of(conditions))));
    }

    /** Makes each call of a tool wait until the person at this address approves it. */
    public AiAgent approving(Verb<?> tool, String address) {
        return approving(tool, address, _ -> true);
    }

    /** Makes the calls of a tool that pass a test wait for approval: {@code back -> back.amount().compareTo(limit) > 0}. */
    public <P> AiAgent approving(Verb<P> tool, String address, Predicate<P> when) {
        // The text is part of recorded steps, so it must not change.
        var question = Question.approval("agent", "An agent asks for " + tool.name());
        return approving(tool, question.to(address), when);
    }

    /** Asks for approval with a question of your own, which may have a deadline. The task also shows the call's arguments. */
    public <P> AiAgent approving(Verb<P> tool, Question question, Predicate<P> when) {
        return with(new AgentPlan.Approval<>(tool, question, when));
    }

    /** Limits how often the model is called for one question; the default is 10. Beyond that, {@code ask} throws (KON-4135). */
    public AiAgent budget(int turns) {
        return with(new AgentPlan.Budget(turns, null));
    }

    /** Limits the turns, and their cost in the currency of the models' prices. No turn begins once the cost is reached. */
    public AiAgent budget(int turns, BigDecimal cost) {
        return with(new AgentPlan.Budget(turns, cost));
    }

    /**
     * Shows the model the earlier questions and answers that have this id. If it is the id of a person, they are
     * encrypted, and forgotten with that person.
     */
    public AiAgent conversation(String id) {
        return with(new AgentPlan.Conversation(null, id));
    }

    /** Continues the conversation about an entity. It is forgotten with the persons whose data the entity has. */
    public AiAgent conversation(Ref<?> entity) {
        return with(new AgentPlan.Conversation(entity.type(), entity.id()));
    }

    /** Lets the model work until it gives an answer that fits the record. */
    public <T> T ask(String question, Class<T> type) {
        return Run.current().agent(plan, question, type);
    }

    /** Lets the model work until it answers with a text. */
    public String ask(String question) {
        return ask(question, String.class);
    }
}

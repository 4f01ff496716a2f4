package kontor.sdk.spi;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kontor.sdk.Question;
import kontor.sdk.StoredFile;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/**
 * An {@link kontor.sdk.AiAgent} as its rule has described it. For the runtime.
 *
 * @param instructions the model's task
 * @param model the model's name; null for the default
 * @param maxTokens the limit of each turn's answer
 * @param files the files that come with the question
 * @param clauses one for each option, in the order in which they were given
 */
public record AgentPlan(
        String instructions, @Nullable String model, int maxTokens, List<StoredFile> files, List<Clause> clauses) {
    /** An option of an agent. */
    public sealed interface Clause {}

    /** An option that restricts a tool. */
    public sealed interface Restriction extends Clause {
        Verb<?> tool();
    }

    /** The agent's name. */
    public record Name(String name) implements Clause {}

    /** A verb that the model may send. */
    public record Tool(Verb<?> verb, @Nullable String description) implements Clause {}

    /** Entities that the model may look up. */
    public record Rows(Noun<?> noun, Where<?> where) implements Clause {}

    /** An argument that the rule sets. */
    public record Fixed(
            Verb<?> tool, String component, @Nullable Object value) implements Restriction {}

    /** A test that each call must pass. */
    public record Guard<P>(Verb<P> tool, Predicate<P> test, String otherwise) implements Restriction {}

    /** A question that a person must approve, for the calls that pass a test. */
    public record Approval<P>(Verb<P> tool, Question question, Predicate<P> when) implements Restriction {}

    /** The limits of one question; the cost is null if only turns count. */
    public record Budget(int turns, @Nullable BigDecimal cost) implements Clause {}

    /** The conversation to continue; the noun is null if the rule gives only an id. */
    public record Conversation(@Nullable Class<?> noun, String id) implements Clause {}

    /** Returns the clauses of a kind. */
    public <C extends Clause> List<C> all(Class<C> kind) {
        return clauses.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns the last clause of a kind, which replaces the earlier ones. */
    public <C extends Clause> Optional<C> last(Class<C> kind) {
        return all(kind).reversed().stream().findFirst();
    }
}

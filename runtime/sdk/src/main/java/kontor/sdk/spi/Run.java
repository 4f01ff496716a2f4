package kontor.sdk.spi;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import kontor.sdk.Allowance;
import kontor.sdk.Db;
import kontor.sdk.Embedding;
import kontor.sdk.Found;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Lambdas.Body;
import kontor.sdk.Lambdas.Computation;
import kontor.sdk.Lambdas.LongStepBody;
import kontor.sdk.Lambdas.SqlBody;
import kontor.sdk.Lambdas.StepBody;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Lambdas.Test;
import kontor.sdk.Rate;
import kontor.sdk.Receipt;
import kontor.sdk.StoredFile;
import kontor.sdk.Unless;
import kontor.sdk.words.Action;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Branching;
import kontor.sdk.words.Change;
import kontor.sdk.words.Command;
import kontor.sdk.words.CompletedBranches;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Event;
import kontor.sdk.words.Field;
import kontor.sdk.words.Heartbeat;
import kontor.sdk.words.Noun;
import kontor.sdk.words.NumberField;
import kontor.sdk.words.Schedule;
import kontor.sdk.words.SelectCase;
import kontor.sdk.words.Sort;
import kontor.sdk.words.Verb;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/** The run that executes a rule's body. Every verb of the language arrives here and becomes a recorded step. */
public interface Run {
    /** The run of the current thread, bound while a rule's body executes. */
    ScopedValue<Run> CURRENT = ScopedValue.newInstance();

    /** The member of a {@linkplain #call call's} request that its connector gets, but that is neither recorded nor compared. */
    String HINT = "kontor:hint";

    /** Returns the run of the current thread. Refused (KON-1101) outside a rule's body, (KON-2511) inside a step's. */
    static Run current() {
        if (!CURRENT.isBound()) {
            throw MisplacedWord.refusal();
        }
        return CURRENT.get();
    }

    /** Returns the run's id. */
    String id();

    /** Returns the id of the message that started the run. */
    String message();

    /** Returns the run's own time, which is the same on every replay. */
    Instant now();

    /** Returns the time at which the run's message was accepted, or that of its tick. */
    default Instant messageTime() {
        return now();
    }

    /**
     * Adds a period in a zone's calendar. A node records the result, because the zone's rules may change before a replay.
     */
    default Instant after(Instant start, Period length, ZoneId zone) {
        return start.atZone(zone).plus(length).toInstant();
    }

    /** Returns a new id, which is the same on every replay. */
    String newId();

    /** Returns a random generator that yields the same values on every replay. They can be computed from the run's id. */
    RandomGenerator random();

    <P> Receipt send(Verb<P> verb, P payload, @Nullable Instant at);

    <P, R> R ask(Command<P, R> command, P payload);

    /** Sends an action. Refused immediately if no rule carries it out. */
    <P> Receipt act(Action<P> action, P payload, @Nullable Instant at);

    void sleep(Instant until);

    /** Sleeps for a duration, counted from this step. */
    default void sleep(Duration duration) {
        sleep(now().plus(duration));
    }

    /** Sets {@link #now()} to the present, as a recorded step. */
    default void readClock() {}

    /**
     * Whether the next step may be a {@code find} that an earlier release of Kontor did not take. It may not in a run that such a release
     * has executed past this point.
     */
    default boolean mayFind() {
        return true;
    }

    /**
     * Whether a built-in rule takes the steps of this version from here on. A run that an earlier release began does so from the end of
     * its record. The first yes is recorded as a step.
     */
    default boolean followsVersion(int version) {
        return true;
    }

    /** Whether a built-in noun exists. A business that predates it may have its own noun of that name. */
    default boolean declares(Noun<?> noun) {
        return true;
    }

    <P> Optional<P> next(
            Event<P> event, List<Condition<?>> conditions, @Nullable Test<P> test, @Nullable Duration timeout);

    /**
     * Waits for an event or a trigger. Returns empty if the wait times out, or if a message of {@code unless} ends it.
     */
    default <P> Optional<P> next(
            Awaitable<P> event,
            List<Condition<?>> conditions,
            @Nullable Test<P> test,
            @Nullable Duration timeout,
            Unless unless) {
        throw new UnsupportedOperationException(getClass().getName() + " waits for single events only");
    }

    /** Sleeps until an instant, unless a message ends the sleep. Returns true if the run slept to the end. */
    default boolean sleep(Instant until, Unless unless) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot end a sleep early");
    }

    /** Like {@link #sleep(Instant, Unless)}, for a duration counted from this step. */
    default boolean sleep(Duration duration, Unless unless) {
        return sleep(now().plus(duration), unless);
    }

    <E> E create(Noun<E> noun, E entity);

    <E> Optional<E> find(Noun<E> noun, String id);

    <E> E get(Class<E> type, String id);

    Instant createdAt(Noun<?> noun, String id);

    <E> E update(Noun<E> noun, String id, List<Change<E>> changes);

    <E> E upsert(Noun<E> noun, String id, List<Change<E>> changes);

    <E> E put(Noun<E> noun, E entity);

    <E> void delete(Noun<E> noun, String id);

    /** Updates an entity if it exists and meets the condition. */
    default <E> Optional<E> tryUpdate(Noun<E> noun, String id, Where<E> where, List<Change<E>> changes) {
        throw new UnsupportedOperationException(getClass().getName() + " has no conditional writes");
    }

    /** Replaces an entity by a function of it, with no other write in between. */
    default <E> E modify(Noun<E> noun, String id, UnaryOperator<E> change) {
        throw new UnsupportedOperationException(getClass().getName() + " has no transactions");
    }

    /** Reads an entity with its version. */
    default <E> Db.Versioned<E> versioned(Noun<E> noun, String id) {
        throw new UnsupportedOperationException(getClass().getName() + " reads no versions");
    }

    /** Carries out all changes that the body collects, or none of them. */
    default Db.Committed atomically(Consumer<TransactionWrites> body) {
        throw new UnsupportedOperationException(getClass().getName() + " has no transactions");
    }

    /** Destroys the key of a person. */
    default void forget(Noun<?> noun, String id) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot forget a person");
    }

    <E> List<E> list(Noun<E> noun, Where<E> where, List<Sort<E>> sort, int limit);

    long count(Noun<?> noun, Where<?> where);

    <E> void each(Noun<E> noun, Where<E> where, Body<E> body);

    /** Starts a child run for every matching entity, which may be compensated together with this run. */
    default <E> void each(Noun<E> noun, Where<E> where, CompletedBranches completed, Body<E> body) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot compensate rows");
    }

    /** Starts a child run for every item, and returns their results in the order of the items. */
    default <T, R extends @Nullable Object> List<R> all(
            List<T> items, Class<R> type, Branching options, Answer<T, R> branch) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot start branches");
    }

    /** Starts a child run for every item, returns the first result, and stops the other runs. */
    default <T, R extends @Nullable Object> R first(
            List<T> items, Class<R> type, Branching options, Answer<T, R> branch) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot start branches");
    }

    /** Calls an external service through a connector, at least once and with the same idempotency key each time. */
    <T> T call(String connector, String operation, Object request, Class<T> reply);

    /** Executes a business's own code, at least once and with the same idempotency key each time. */
    default <T extends @Nullable Object> T step(String name, StepPolicy policy, Class<T> type, StepBody<T> body) {
        throw new UnsupportedOperationException(getClass().getName() + " executes no steps of own code");
    }

    /** Executes a transaction exactly once, or a query. */
    default <T extends @Nullable Object> T sql(SqlStep step, Class<T> type, SqlBody<T> body) {
        throw new UnsupportedOperationException(getClass().getName() + " has no data sources");
    }

    /** Reads a setting, as a recorded step. */
    default <T> T setting(String name, Class<T> type) {
        throw new UnsupportedOperationException(getClass().getName() + " has no settings");
    }

    /** Converts the body of a request to a record, or ends the rule with a 400 response. */
    default <T> T requestBody(@Nullable Object body, Class<T> type) {
        throw new UnsupportedOperationException(getClass().getName() + " reads no requests");
    }

    /** Returns the files, whose methods are recorded steps. */
    default FileAccess fileAccess() {
        throw new UnsupportedOperationException(getClass().getName() + " has no files");
    }

    // --- choices, scopes and continuations

    /** Waits for a message that is accepted by a deadline. */
    default <P> Optional<P> nextBy(
            Awaitable<P> event, Condition<?> condition, @Nullable Test<P> test, Instant deadline, Unless unless) {
        throw new UnsupportedOperationException(getClass().getName() + " has no deadlines");
    }

    /** Waits for the earliest case, and executes its code. */
    default <R extends @Nullable Object> R select(List<SelectCase<? extends R>> cases) {
        throw new UnsupportedOperationException(getClass().getName() + " waits for single events only");
    }

    /** Executes a body that a message, a timeout or a deadline cancels, and returns whether it has finished. */
    default boolean scope(Unless unless, @Nullable Duration timeout, @Nullable Instant deadline, Task body) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot start branches");
    }

    /** Takes one of these messages if it has arrived since the run began, without waiting, and returns whether there was one. */
    default boolean takeArrived(Unless messages) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot look for messages");
    }

    /** Runs branches, each with the class of its result. */
    default List<?> together(List<Class<?>> types, List<Computation<?>> branches) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot start branches");
    }

    /** Completes the run, and sends the message that continues it. Never returns. */
    default <P> void continueAs(Verb<P> verb, P payload) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot continue as a new run");
    }

    /** Executes a step that reports its progress. */
    default <T extends @Nullable Object> T longStep(
            String name, Heartbeat options, Class<T> type, LongStepBody<T> body) {
        throw new UnsupportedOperationException(getClass().getName() + " executes no steps of own code");
    }

    /** Returns the first time of a schedule after an instant. */
    default Instant after(Instant start, Schedule schedule) {
        throw new UnsupportedOperationException(getClass().getName() + " reads no cron expressions");
    }

    // --- language models and semantic search

    /** Asks a model for a value of the type: a record, or {@code String} for plain text. */
    <T> T generate(String prompt, Class<T> type, @Nullable String model, int maxTokens);

    /** Asks a model that sees files with the prompt. */
    default <T> T generate(
            String prompt, List<StoredFile> files, Class<T> type, @Nullable String model, int maxTokens) {
        throw new UnsupportedOperationException(getClass().getName() + " gives no files to a model");
    }

    /** Lets an agent work on a question until it has a value of the type: a record, or {@code String}. */
    default <T> T agent(AgentPlan plan, String question, Class<T> type) {
        throw new UnsupportedOperationException(getClass().getName() + " has no agents");
    }

    /** Returns the embedding of a text. */
    Embedding embed(String text);

    <E> List<Found<E>> search(Noun<E> noun, Embedding embedding, Where<E> where, int limit);

    // --- aggregates

    <E> Optional<BigDecimal> aggregate(Aggregate function, NumberField<E, ?> field, Where<E> where);

    <E> Map<String, Long> countBy(Field<E, ?> group, Where<E> where);

    <E> Map<String, BigDecimal> sumBy(NumberField<E, ?> field, Field<E, ?> group, Where<E> where);

    // --- rates, compensation

    Allowance within(Rate rate, String key);

    /** Registers a compensation for the steps so far, in case the run fails permanently. */
    void undo(Task compensation);

    // --- values

    /**
     * Converts a JSON value (maps, lists, strings, numbers) to the type. Members that a record does not have are
     * dropped.
     */
    <T> T read(@Nullable Object json, Class<T> type);

    /** Converts a JSON list to values of the type. */
    <T> List<T> readAll(@Nullable Object json, Class<T> element);

    /** Returns a condition in the syntax of {@code GET /db/{Noun}?where=}. */
    <E> Map<String, Object> filter(Noun<E> noun, Where<E> where);

    /** Starts a child run for every matching entity of the named noun. The body receives the entity as JSON. */
    void each(String noun, Map<String, Object> where, Body<Map<String, Object>> body);
}

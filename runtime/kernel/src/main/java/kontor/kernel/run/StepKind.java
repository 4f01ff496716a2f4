package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;

/**
 * The kinds of steps, each with the decisions that the rest of the runtime needs: what its request and its answer hold,
 * and so whose they are and how they are encrypted; whether a manual retry repeats it; and who may see it. Internal to
 * the runtime.
 */
public enum StepKind {
    CREATE("create", Request.ENTITY, Answer.ENTITIES, Repeated.IF_REFUSED, Shown.AS_TARGET),
    UPSERT("upsert", Request.ENTITY, Answer.ENTITIES, Repeated.IF_REFUSED, Shown.AS_TARGET),
    UPDATE("update", Request.CHANGES, Answer.ENTITIES, Repeated.IF_REFUSED, Shown.AS_TARGET),
    DELETE("delete", Request.VALUE, Answer.VALUE, Repeated.IF_REFUSED, Shown.AS_TARGET),
    TRY_UPDATE("tryUpdate", Request.CONDITIONAL_CHANGES, Answer.ENTITIES, Repeated.IF_REFUSED, Shown.AS_TARGET),
    /** It may concern entities of any noun, so the target names none. A caller must also be allowed to read each noun in its request. */
    TRANSACTION("atomically", Request.TRANSACTION, Answer.TRANSACTION, Repeated.IF_REFUSED, Shown.AS_RULE),
    /** A write over HTTP. */
    WRITE("write", Request.VALUE, Answer.ENTITIES, Repeated.NEVER, Shown.AS_TARGET),
    /** Its answer lists what is pending, and must outlive the key of the person. */
    FORGET("forget", Request.VALUE, Answer.OWN, Repeated.NEVER, Shown.AS_TARGET),
    /** Stores the embedding of an entity's searchable text. */
    EMBED("embed", Request.VALUE, Answer.VALUE, Repeated.IF_REFUSED, Shown.AS_TARGET),

    GET("get", Request.VALUE, Answer.ENTITIES, Repeated.ALWAYS, Shown.AS_TARGET),
    FIND("find", Request.VALUE, Answer.ENTITIES, Repeated.ALWAYS, Shown.AS_TARGET),
    VERSIONED("versioned", Request.VALUE, Answer.SCORED_ENTITIES, Repeated.ALWAYS, Shown.AS_TARGET),
    CREATED_AT("createdAt", Request.VALUE, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    /** Reads the row of an {@code each}. */
    ROW("row", Request.VALUE, Answer.ENTITIES, Repeated.ALWAYS, Shown.AS_TARGET),
    LIST("list", Request.QUERY, Answer.ENTITIES, Repeated.ALWAYS, Shown.AS_TARGET),
    SEARCH("search", Request.QUERY, Answer.SCORED_ENTITIES, Repeated.ALWAYS, Shown.AS_TARGET),
    COUNT("count", Request.CONDITION, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    SUM("sum", Request.QUERY, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    MIN("min", Request.QUERY, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    MAX("max", Request.QUERY, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    COUNT_BY("countBy", Request.QUERY, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    SUM_BY("sumBy", Request.QUERY, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    EACH("each", Request.CONDITION, Answer.OWN, Repeated.IF_STORE_REFUSED, Shown.AS_TARGET),

    /** Starts {@link Branches}. Items and results may hold entities of any noun, so the target names none. */
    ALL("all", Request.VALUE, Answer.OWN, Repeated.NEVER, Shown.AS_TARGET),
    FIRST("first", Request.VALUE, Answer.OWN, Repeated.NEVER, Shown.AS_TARGET),
    /** The outcome of one branch. Its target is the place of the item. */
    BRANCH("branch", Request.OWN, Answer.BRANCH, Repeated.NEVER, Shown.AS_TARGET),
    /** Looks whether an operator has retried the branches that did not complete. */
    FAILURES("failures", Request.OWN, Answer.OWN, Repeated.ALWAYS, Shown.AS_RULE),
    SEND("send", Request.MESSAGE, Answer.OWN, Repeated.NEVER, Shown.AS_TARGET),
    /** A command. Its refusal stays, because its message was sent under the step's id. */
    ASK("ask", Request.MESSAGE, Answer.REPLY, Repeated.NEVER, Shown.AS_TARGET),
    NEXT("next", Request.WAITS, Answer.MESSAGE, Repeated.NEVER, Shown.AS_TARGET),
    /** Looks for a message that ends a sleep whose time was already over. */
    ARRIVED("arrived", Request.VALUE, Answer.MESSAGE, Repeated.NEVER, Shown.AS_TARGET),
    /** Looks up the messages on which the body of a scope had acted when it was stopped or failed. */
    RECEIVED("received", Request.OWN, Answer.OWN, Repeated.ALWAYS, Shown.AS_RULE),
    /** Sends the message that continues the run. Its answer says which messages the run has seen. */
    CONTINUE("continueAs", Request.MESSAGE, Answer.OWN, Repeated.NEVER, Shown.AS_TARGET),
    /** The first step of a run that has a {@linkplain Handover predecessor}. The shard records it. */
    INHERITED("inherited", Request.OWN, Answer.OWN, Repeated.NEVER, Shown.AS_RULE),
    /** Waits for the runs of the actions and events that an agent has sent. */
    SETTLED("settled", Request.OWN, Answer.OWN, Repeated.ALWAYS, Shown.AS_RULE),
    /** Lists the messages of a batch. */
    BATCH("batch", Request.OWN, Answer.OWN, Repeated.NEVER, Shown.AS_TARGET),
    /** Reads the data of a batch's messages. */
    PAYLOADS("payloads", Request.VALUE, Answer.PAYLOADS, Repeated.NEVER, Shown.AS_TARGET),

    CALL("call", Request.VALUE, Answer.VALUE, Repeated.IF_REFUSED, Shown.AS_RULE),
    /** A business's own code. Its request holds the idempotency key. */
    STEP("step", Request.OWN, Answer.VALUE, Repeated.IF_REFUSED, Shown.AS_RULE),
    /** A transaction of {@code api.sql}. Its target is the data source and the author's name for it. */
    SQL("sql", Request.OWN, Answer.VALUE, Repeated.IF_REFUSED, Shown.AS_RULE),
    SQL_QUERY("query", Request.OWN, Answer.VALUE, Repeated.ALWAYS, Shown.AS_RULE),
    SETTING("setting", Request.OWN, Answer.OWN, Repeated.ALWAYS, Shown.AS_RULE),
    /** Marks where a built-in rule begins to take the steps of a version, which is its target. */
    VERSION("version", Request.OWN, Answer.OWN, Repeated.ALWAYS, Shown.AS_RULE),
    SLEEP("sleep", Request.OWN, Answer.VALUE, Repeated.NEVER, Shown.AS_RULE),
    CLOCK("clock", Request.VALUE, Answer.VALUE, Repeated.NEVER, Shown.AS_RULE),
    CALENDAR("calendar", Request.VALUE, Answer.VALUE, Repeated.NEVER, Shown.AS_RULE),

    /** Registers a compensation. */
    UNDO("undo", Request.VALUE, Answer.VALUE, Repeated.NEVER, Shown.AS_RULE),
    /** Registers the compensation of the branches or rows that the next step starts. */
    UNDO_BRANCHES("undoBranches", Request.OWN, Answer.OWN, Repeated.NEVER, Shown.AS_RULE),
    /** Waits until they have compensated. A repetition only continues those that have not. */
    BRANCHES_UNDONE("branchesUndone", Request.OWN, Answer.OWN, Repeated.ALWAYS, Shown.AS_RULE),
    /** The {@linkplain Undo marker} while the compensations run. */
    UNDOING("undoing", Request.OWN, Answer.VALUE, Repeated.NEVER, Shown.AS_TARGET),
    /** The marker once they are done. */
    UNDONE("undone", Request.OWN, Answer.VALUE, Repeated.NEVER, Shown.AS_TARGET),
    /** Stands in for a step that a manual retry or a conflicting write repeats, or that a pause has held before its call. A replay ignores it. */
    DISCARDED("forgotten", Request.VALUE, Answer.VALUE, Repeated.ALWAYS, Shown.AS_TARGET),
    /** A step that a later release has recorded. It gets the most cautious answers. */
    UNKNOWN("", Request.VALUE, Answer.VALUE, Repeated.NEVER, Shown.AS_TARGET);

    /** The content of a step's request. */
    public enum Request {
        /** Only the kernel's own values, which are nobody's. */
        OWN,
        /** An entity of the target's noun, or a list of changes to it. */
        ENTITY,
        /** A list of changes to an entity. */
        CHANGES,
        /** A condition on the target's noun. */
        CONDITION,
        /** A condition as {@code where}, with the fields to sort, group or add by. */
        QUERY,
        /** The data of a message of the target's verb. */
        MESSAGE,
        /** Conditions on messages. */
        WAITS,
        /** Anything else. It may be derived from any person that the run has seen. */
        VALUE,
        /** A condition as {@code where}, and a list of {@code changes}. */
        CONDITIONAL_CHANGES,
        /** A list of {@link TransactionPart}. */
        TRANSACTION
    }

    /** The content of a step's answer. */
    public enum Answer {
        /** Ids of messages, a count of rows or a setting, which are nobody's. */
        OWN,
        /** An entity of the target's noun, or a list of them. */
        ENTITIES,
        /** A list of such entities, each as {@code state} next to its score or version. */
        SCORED_ENTITIES,
        /** The data of a batch's messages, each with its owners. */
        PAYLOADS,
        /** The answer of another run. */
        REPLY,
        /** The result of a child run, with the personal values that it quotes. */
        BRANCH,
        /** A message that the run has waited for. */
        MESSAGE,
        /** Anything else. It may be derived from any person that the run has seen. */
        VALUE,
        /** A list of {@link kontor.kernel.entity.CommittedEntity}. */
        TRANSACTION
    }

    /** Whether a manual retry repeats the step, provided that no effect has followed it. */
    public enum Repeated {
        ALWAYS,
        /** A refusal had no effect. */
        IF_REFUSED,
        /** Only the store's refusal had no effect. */
        IF_STORE_REFUSED,
        NEVER
    }

    /** The callers that may see a step's request and answer. */
    public enum Shown {
        /** Callers that may read the noun or verb of its target; without such a target, those that may read everything. */
        AS_TARGET,
        /** Callers that may read the runs of its rule. */
        AS_RULE
    }

    private static final Map<String, StepKind> BY_WORD =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(StepKind::word, kind -> kind));

    private final String word;
    private final Request request;
    private final Answer answer;
    private final Repeated repeated;
    private final Shown shown;

    StepKind(String word, Request request, Answer answer, Repeated repeated, Shown shown) {
        this.word = word;
        this.request = request;
        this.answer = answer;
        this.repeated = repeated;
        this.shown = shown;
    }

    /** Returns the kind of a recorded step. */
    public static StepKind of(StepRecord step) {
        return BY_WORD.getOrDefault(step.kind(), UNKNOWN);
    }

    /** Whether a step is of this kind. */
    public boolean is(StepRecord step) {
        return word.equals(step.kind());
    }

    /** Whether the step executes a business's own code: its target is the author's name for it, and its input is unknown. */
    public boolean isOwnCode() {
        return this == STEP || this == SQL || this == SQL_QUERY;
    }

    /** Returns the name that the author has given to a step of own code. The target of an SQL step begins with its data source. */
    @ApiStatus.Internal
    public String authorsName(String target) {
        return this == STEP ? target : target.substring(target.indexOf('.') + 1);
    }

    /** Whether the step works outside the node, at least once and under an idempotency key. */
    public boolean callsOutside() {
        return this == CALL || isOwnCode();
    }

    /** Whether the step may have changed an entity although it is not recorded. A transaction commits together with its record. */
    @ApiStatus.Internal
    public boolean writesBeforeItsRecord() {
        return repeated == Repeated.IF_REFUSED && !callsOutside() && this != TRANSACTION;
    }

    /** Whether the step writes only if conditions hold, so that concurrent runs compete for it. */
    @ApiStatus.Internal
    public boolean isConditional() {
        return this == TRY_UPDATE || this == TRANSACTION;
    }

    /** Returns the entities that a step of this kind asks to change, each as {@code Noun/id}. An erased transaction has none. */
    @ApiStatus.Internal
    public List<String> written(String target, JsonNode request) {
        return switch (this) {
            case CREATE, UPSERT, UPDATE, DELETE, TRY_UPDATE, WRITE -> List.of(target);
            case TRANSACTION ->
                TransactionPart.in(request).stream()
                        .filter(part -> part.kind() != TransactionPart.Kind.REQUIRE)
                        .map(part -> part.noun() + "/" + part.id())
                        .distinct()
                        .toList();
            default -> List.of();
        };
    }

    /** Whether the step only reads, so that a run which has computed with an outdated value can take it again. */
    @ApiStatus.Internal
    public boolean mayBeTakenAgain() {
        return switch (this) {
            case CLOCK, CALENDAR -> true;
            case FAILURES, RECEIVED, SETTLED, VERSION, BRANCHES_UNDONE -> false;
            default -> repeated == Repeated.ALWAYS;
        };
    }

    /** Returns the kind of the step that a record has {@linkplain #discarded discarded}. */
    @ApiStatus.Internal
    public static StepKind ofDiscarded(StepRecord step) {
        return BY_WORD.getOrDefault(step.target().split(" ", 2)[0], UNKNOWN);
    }

    /** Whether the step waits for a command, for branches or for rows. */
    @ApiStatus.Internal
    public boolean waitsForRuns() {
        return this == ASK || this == EACH || this == ALL || this == FIRST;
    }

    /** Whether the step lists or aggregates rows. */
    @ApiStatus.Internal
    public boolean isQuery() {
        return this == COUNT || (request == Request.QUERY && this != SEARCH);
    }

    /** Whether the step registers a compensation. */
    @ApiStatus.Internal
    public boolean registersUndo() {
        return this == UNDO || this == UNDO_BRANCHES;
    }

    /** Whether the step may change something beyond its own run. */
    public boolean hasEffect() {
        return repeated == Repeated.IF_REFUSED
                || switch (this) {
                    case WRITE, FORGET, EACH, ALL, FIRST, SEND, ASK, CONTINUE -> true;
                    default -> false;
                };
    }

    /** The name that is stored, hashed and shown. */
    public String word() {
        return word;
    }

    /** Returns the hash by which a replay recognises a step of this kind. */
    @ApiStatus.Internal
    public String hash(String target, JsonNode request) {
        return Ids.hash(word(), target, Json.text(request));
    }

    public Request request() {
        return request;
    }

    public Answer answer() {
        return answer;
    }

    public Repeated repeated() {
        return repeated;
    }

    public Shown shown() {
        return shown;
    }

    @Override
    public String toString() {
        return word;
    }

    /** Returns the steps that a run has taken: all but those that a retry or a pause has discarded. */
    @ApiStatus.Internal
    public static List<StepRecord> taken(List<StepRecord> recorded) {
        return recorded.stream().filter(step -> !DISCARDED.is(step)).toList();
    }

    /** Returns the record that replaces a step, so that a replay takes it anew. */
    @ApiStatus.Internal
    public static StepRecord discarded(StepRecord step, Instant now) {
        return discarded(step, Json.object(), now);
    }

    /** The same, with a note for the next attempt as its request. */
    @ApiStatus.Internal
    public static StepRecord discarded(StepRecord step, JsonNode note, Instant now) {
        return new StepRecord(
                step.index(),
                DISCARDED.word(),
                step.kind() + " " + step.target(),
                "",
                note,
                new Outcome.Done(Json.of(null)),
                step.startedAt(),
                now,
                step.attempts());
    }
}

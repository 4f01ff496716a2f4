package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.kernel.personal.Erasure;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/**
 * What a step has changed, as far as its record tells.
 *
 * @param nouns the nouns of its entities, or the noun of its message
 * @param cells the data that it has written
 * @param startsRules whether other rules may have continued its work
 */
record Footprint(Sort sort, List<String> nouns, List<Cell> cells, boolean startsRules) {
    private static final String FETCH = "fetch.fetch";
    private static final Pattern READING_CALLS =
            Pattern.compile("(ai|keys|rates)\\..*|\\w+\\.(download|link|\\w+Link|\\w+Status|has[A-Z]\\w*)");
    private static final Set<String> READING_METHODS = Set.of("GET", "HEAD");
    private static final Set<String> IRREVERSIBLE_NOUNS = Set.of("Analytics", "Email", "Slack");

    enum Sort {
        WRITE,
        MESSAGE,
        /** A call of a connector, or a business's own code. Neither can write an entity. */
        OUTSIDE,
        /** Such as an email. */
        IRREVERSIBLE,
        /** In a compensation: a task, an erased write, or a request that may only read. It may have reversed anything, or nothing. */
        UNCLEAR,
        /** Branches or rows, whose effects are in their own records. */
        CHILDREN
    }

    /** Returns null for a step that has had no effect, and for one that is meant to be made again, such as a question to a person. */
    static @Nullable Footprint of(StepRecord step, Model model) {
        var kind = StepKind.of(step);
        if (kind == StepKind.EACH || kind == StepKind.ALL || kind == StepKind.FIRST) {
            return of(Sort.CHILDREN);
        }
        if (!(step.outcome() instanceof Outcome.Done(var result))) {
            return kind == StepKind.ASK ? of(Sort.CHILDREN) : null;
        }
        return switch (kind) {
            case CREATE, UPSERT, UPDATE, DELETE, TRY_UPDATE -> write(step, result, model);
            case TRANSACTION ->
                Erasure.hasLostRequest(step)
                        ? erasedTransaction(result)
                        : write(cellsOf(kind, "", step.request()), model);
            case SEND, ASK -> message(step.target(), model);
            case CALL -> reads(step) ? null : of(Sort.OUTSIDE);
            case STEP, SQL -> of(Sort.OUTSIDE);
            case FORGET -> of(Sort.IRREVERSIBLE);
            default -> null;
        };
    }

    /** In an {@code undo}, a request that seems to read may release something, and a task asks a person to. */
    static @Nullable Footprint ofCompensation(StepRecord step, Model model) {
        if (isErasedWrite(step, model)) {
            return of(Sort.UNCLEAR);
        }
        var footprint = of(step, model);
        if (footprint != null
                || !(step.outcome() instanceof Outcome.Done)
                || !StepKind.of(step).hasEffect()) {
            return footprint;
        }
        boolean onlyReads = StepKind.TRANSACTION.is(step)
                || (StepKind.CALL.is(step) && !step.target().equals(FETCH));
        return onlyReads ? null : of(Sort.UNCLEAR);
    }

    /** Whether a step has written something, and its record no longer says what. */
    static boolean isErasedWrite(StepRecord step, Model model) {
        return Erasure.hasLostRequest(step) && of(step, model) instanceof Footprint found && found.sort() == Sort.WRITE;
    }

    /** Returns what a step is about to write. */
    static List<Cell> cellsOf(StepKind kind, String target, JsonNode request) {
        var parts = target.split("/", 2);
        return switch (kind) {
            case CREATE, UPSERT, UPDATE, DELETE, TRY_UPDATE ->
                cells(
                                parts[0],
                                parts[parts.length - 1],
                                kind == StepKind.TRY_UPDATE ? request.path("changes") : request,
                                ofEntity(kind == StepKind.CREATE, kind == StepKind.DELETE))
                        .toList();
            case TRANSACTION ->
                TransactionPart.in(request).stream().flatMap(Footprint::cells).toList();
            default -> List.of();
        };
    }

    private static Footprint of(Sort sort) {
        return new Footprint(sort, List.of(), List.of(), false);
    }

    private static boolean reads(StepRecord call) {
        return READING_CALLS.matcher(call.target()).matches()
                || (call.target().equals(FETCH)
                        && READING_METHODS.contains(
                                call.request().path("method").asText()));
    }

    private static @Nullable Footprint message(String type, Model model) {
        var noun = type.split("\\.", 2)[0];
        var verb = model.verb(type);
        if (verb != null && isTask(noun, verb.shape())) {
            return null;
        }
        boolean isFinal = verb != null && verb.shape().isBuiltIn() && IRREVERSIBLE_NOUNS.contains(noun);
        return new Footprint(isFinal ? Sort.IRREVERSIBLE : Sort.MESSAGE, List.of(noun), List.of(), !isFinal);
    }

    private static boolean isTask(String noun, Shape.Struct shape) {
        return noun.equals("Task") && shape.isBuiltIn();
    }

    private static @Nullable Footprint write(StepRecord step, JsonNode result, Model model) {
        var target = step.target().split("/", 2);
        var noun = model.noun(target[0]);
        if (noun != null && isTask(noun.name(), noun.shape())) {
            return null;
        }
        // A step that stands for an earlier one has the id of that one only in its result.
        var id = result.hasNonNull("id") ? result.get("id").asText() : target[target.length - 1];
        var cells = Erasure.hasLostRequest(step)
                ? List.of(Cell.ofEntity(target[0], id, Cell.Kind.UNKNOWN))
                : cellsOf(StepKind.of(step), target[0] + "/" + id, step.request());
        return write(cells, model);
    }

    // It counts as a write even if its result has lost the entities too.
    private static Footprint erasedTransaction(JsonNode result) {
        var cells = CommittedEntity.in(result).stream()
                .map(entity -> Cell.ofEntity(entity.noun(), entity.id(), Cell.Kind.UNKNOWN))
                .toList();
        return new Footprint(Sort.WRITE, List.of(), cells, true);
    }

    private static @Nullable Footprint write(List<Cell> cells, Model model) {
        return cells.isEmpty()
                ? null
                : new Footprint(
                        Sort.WRITE,
                        cells.stream().map(Cell::noun).distinct().toList(),
                        cells,
                        cells.stream().anyMatch(cell -> cell.startsRules(model)));
    }

    private static Stream<Cell> cells(TransactionPart part) {
        var whole = ofEntity(part.kind() == TransactionPart.Kind.CREATE, part.kind() == TransactionPart.Kind.DELETE);
        return part.kind() == TransactionPart.Kind.REQUIRE
                ? Stream.empty()
                : cells(part.noun(), part.id(), part.value(), whole);
    }

    private static Cell.Kind ofEntity(boolean creates, boolean deletes) {
        return creates ? Cell.Kind.CREATE : deletes ? Cell.Kind.DELETE : Cell.Kind.SET;
    }

    /** Returns a cell for each change in a list, or else one of the given kind for the whole entity. */
    private static Stream<Cell> cells(String noun, String id, JsonNode value, Cell.Kind whole) {
        return value.isArray()
                ? value.valueStream().map(change -> Cell.ofChange(noun, id, change))
                : Stream.of(Cell.ofEntity(noun, id, whole));
    }

    /** Of writes, only a new entity can answer another without touching it, as an entry of a ledger does. */
    boolean isOfSameSortAs(Footprint other) {
        return sort == other.sort
                && sort != Sort.CHILDREN
                && Stream.concat(cells.stream(), other.cells.stream())
                        .allMatch(cell -> cell.kind() == Cell.Kind.CREATE);
    }

    boolean sharesNounWith(Footprint other) {
        return nouns.stream().anyMatch(other.nouns::contains);
    }
}

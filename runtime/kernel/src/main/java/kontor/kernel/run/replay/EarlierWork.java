package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.message.Outcome;
import kontor.kernel.personal.Erasure;
import kontor.kernel.run.Branches;
import kontor.kernel.run.Doubts;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a batch has done before it lost a message. The body now runs with a shorter list, so its steps cannot be matched
 * by their indexes. A step that was done is not done again; where that cannot be told, the run stops for an operator.
 */
public final class EarlierWork {
    private final Mentions mentions;
    private final boolean distrustsAnswers;
    private final Map<String, List<Earlier>> byAction = new HashMap<>();
    private final Set<String> doneForSome = new HashSet<>();
    private int count;
    private StepKind previous = StepKind.UNKNOWN;
    private int passed;
    private boolean isUnknown;
    private boolean hasReadAgain;

    /** The verdict on a step of the body. */
    sealed interface Verdict {
        /** It has not been done. */
        record New() implements Verdict {}

        /** It was done or refused, and has this record. */
        record Done(StepRecord step) implements Verdict {}

        /** It is a call whose answer is unknown or erased, and is made again with the key of this step of this run. */
        record Again(String run, int index, StepRecord step) implements Verdict {}

        /** It may have been done. */
        record Unsure() implements Verdict {}
    }

    private enum Role {
        EFFECT,
        READ,
        PAUSE,
        NONE
    }

    /** A step by the place where it was first made, with the record that it has last had. */
    private static final class Earlier {
        final String run;
        final int index;
        final int position;
        StepRecord step;
        String hash = "";
        int lineup;

        Earlier(String run, StepRecord step, int position) {
            this.run = run;
            this.index = step.index();
            this.step = step;
            this.position = position;
        }

        boolean hasLostRequest() {
            return Erasure.hasLostRequest(step);
        }

        boolean hasAnswer() {
            return step.outcome() instanceof Outcome.Done(var value)
                    && !(step.hash().equals(Erasure.HASH) && (value.isNull() || value.isArray()));
        }

        boolean hasWrittenAny(List<String> entities) {
            return !wasRefused(step)
                    && !Collections.disjoint(StepKind.of(step).written(step.target(), step.request()), entities);
        }

        // An open call is left out: it has failed, and would be retried anyway.
        boolean hadEffect() {
            return step.outcome() != null
                    || Doubts.recorded(step) != null
                    || StepKind.ASK.is(step)
                    || StepKind.EACH.is(step)
                    || Branches.begin(step);
        }
    }

    /** With {@code distrustsAnswers}, the answer to a longer list is not copied: it may quote a person who has left. */
    public EarlierWork(Mentions mentions, boolean distrustsAnswers) {
        this.mentions = mentions;
        this.distrustsAnswers = distrustsAnswers;
    }

    /** Whether a batch may have had an effect with this step, or would wait again without it. */
    public static boolean counts(StepRecord step) {
        var role = role(StepKind.of(step));
        return StepKind.UNDOING.is(step) || ((role == Role.EFFECT || role == Role.PAUSE) && !wasRefused(step));
    }

    private static Role role(StepKind kind) {
        return switch (kind) {
            case CREATE,
                    UPSERT,
                    UPDATE,
                    DELETE,
                    TRY_UPDATE,
                    TRANSACTION,
                    WRITE,
                    FORGET,
                    EMBED,
                    EACH,
                    ALL,
                    FIRST,
                    SEND,
                    CONTINUE,
                    ASK,
                    NEXT,
                    CALL,
                    STEP,
                    SQL,
                    UNKNOWN -> Role.EFFECT;
            case GET,
                    FIND,
                    VERSIONED,
                    CREATED_AT,
                    LIST,
                    SEARCH,
                    COUNT,
                    SUM,
                    MIN,
                    MAX,
                    COUNT_BY,
                    SUM_BY,
                    ARRIVED,
                    SETTING,
                    SQL_QUERY -> Role.READ;
            case SLEEP -> Role.PAUSE;
            case ROW,
                    BRANCH,
                    SETTLED,
                    FAILURES,
                    BATCH,
                    PAYLOADS,
                    INHERITED,
                    RECEIVED,
                    CLOCK,
                    VERSION,
                    CALENDAR,
                    UNDO,
                    UNDO_BRANCHES,
                    BRANCHES_UNDONE,
                    UNDOING,
                    UNDONE,
                    DISCARDED -> Role.NONE;
        };
    }

    // A command whose run has failed was not refused: it may be done in part, and an operator may complete it.
    private static boolean wasRefused(StepRecord step) {
        return step.outcome() instanceof Outcome.Refused(var code, var _, var _)
                && !step.hasGivenUp()
                && (!StepKind.ASK.is(step) || Refusals.isAnswer(code, true));
    }

    // --- collecting

    /**
     * Adds the steps of a run, oldest first. As in a manual retry, a refusal stands once an effect has followed it: the body has acted on
     * it, and the refused step must not be taken for a later one that was done.
     */
    public void add(String run, List<StepRecord> steps) {
        int lineup = 0;
        for (int i = 0; i < steps.size(); i++) {
            var step = steps.get(i);
            if (StepKind.UNDONE.is(step)) {
                byAction.clear();
                isUnknown = false;
                lineup = -1;
            } else if (StepKind.UNDOING.is(step)) {
                doubtAll();
            } else if (StepKind.BATCH.is(step)) {
                lineup = ++count;
            } else if (lineup >= 0
                    && role(StepKind.of(step)) != Role.NONE
                    && (!wasRefused(step) || precedesEffect(steps, i))) {
                add(run, step, lineup);
            }
        }
    }

    private static boolean precedesEffect(List<StepRecord> steps, int place) {
        return steps.subList(place + 1, steps.size()).stream()
                .takeWhile(step -> !StepKind.BATCH.is(step))
                .anyMatch(step -> role(StepKind.of(step)) == Role.EFFECT && !wasRefused(step));
    }

    /** Notes that any effect may have happened: a record is gone, or its effects were undone in part. */
    public void doubtAll() {
        isUnknown = true;
    }

    // A step that a later line-up has taken over has kept its start.
    private void add(String run, StepRecord step, int lineup) {
        var same = byAction.computeIfAbsent(action(step.kind(), step.target()), _ -> new ArrayList<>());
        var earlier = same.stream()
                .filter(one -> one.lineup != lineup && one.step.startedAt().equals(step.startedAt()))
                .filter(one -> one.step.target().equals(step.target()))
                .findFirst()
                .orElse(null);
        if (earlier == null) {
            earlier = new Earlier(run, step, ++count);
            same.add(earlier);
        }
        earlier.step = step;
        earlier.lineup = lineup;
        // The stored hash is erased with the answer, too.
        earlier.hash = StepKind.of(step).hash(step.target(), StepArguments.without(Doubts.without(step)));
    }

    private static String action(String kind, String target) {
        return kind + " " + target.split("/", 2)[0];
    }

    // --- matching

    /**
     * Judges the body's next step.
     *
     * @param byChance whether the body has drawn ids or random numbers, which differ from the earlier ones
     */
    Verdict take(StepKind kind, String target, JsonNode request, String hash, boolean byChance) {
        var verdict = match(kind, target, request, hash, byChance);
        if (!(verdict instanceof Verdict.New)) {
            return verdict;
        }
        hasReadAgain |= role(kind) == Role.READ && byAction.containsKey(action(kind.word(), target));
        return hasReadAgain && role(kind) == Role.EFFECT && wasDoneOtherwise(kind, target, request)
                ? new Verdict.Unsure()
                : verdict;
    }

    // A read that is made again sees the batch's own writes, so the body may now take another path.
    private boolean wasDoneOtherwise(StepKind kind, String target, JsonNode request) {
        var entities = kind.written(target, request);
        var about = mentions.present(mentions.in(target, request));
        return byAction.values().stream()
                .flatMap(List::stream)
                .filter(one -> one.position > passed && !isAboutOthers(one, about))
                .anyMatch(one -> one.hasWrittenAny(entities) || mayHaveServedRemainingMessage(one));
    }

    private boolean mayHaveServedRemainingMessage(Earlier one) {
        var step = one.step;
        if (role(StepKind.of(step)) != Role.EFFECT || wasRefused(step) || !one.hadEffect()) {
            return false;
        }
        return one.hasLostRequest()
                ? StepKind.TRANSACTION.is(step) || mentions.isOfPresentSubject(step.target())
                : !mentions.present(mentions.in(step.target(), StepArguments.without(step)))
                        .isEmpty();
    }

    private Verdict match(StepKind kind, String target, JsonNode request, String hash, boolean byChance) {
        // A copy of the step would have no rows to compensate.
        boolean needsOwnRows = previous == StepKind.UNDO_BRANCHES;
        previous = kind;
        if (isUnknown) {
            return role(kind) == Role.EFFECT ? new Verdict.Unsure() : new Verdict.New();
        }
        var action = action(kind.word(), target);
        var same = byAction.get(action);
        if (same == null) {
            return new Verdict.New();
        }
        if (needsOwnRows) {
            return new Verdict.Unsure();
        }
        if (kind.isOwnCode()) {
            // No record says which messages its body has worked on.
            return role(kind) == Role.EFFECT ? new Verdict.Unsure() : new Verdict.New();
        }
        var exact = first(same.stream().filter(one -> one.hash.equals(hash)).toList());
        return switch (role(kind)) {
            case READ -> observed(same, exact);
            case PAUSE -> observed(same, first(same));
            case NONE -> new Verdict.New();
            case EFFECT -> {
                var about = mentions.present(mentions.in(target, request));
                var verdict = exact != null ? effect(same, exact, true) : similar(same, target, about, byChance);
                if (!about.isEmpty() && !mentions.areAll(about)) {
                    doneForSome.add(action);
                }
                yield verdict;
            }
        };
    }

    private static @Nullable Earlier first(List<Earlier> steps) {
        return steps.isEmpty() ? null : steps.getFirst();
    }

    private static Verdict observed(List<Earlier> same, @Nullable Earlier found) {
        same.remove(found);
        return found != null && (found.hasAnswer() || wasRefused(found.step))
                ? new Verdict.Done(found.step)
                : new Verdict.New();
    }

    private Verdict effect(List<Earlier> same, Earlier found, boolean exact) {
        same.remove(found);
        passed = Math.max(passed, found.position);
        if (wasRefused(found.step)) {
            return refused(found, exact);
        }
        var isCall = StepKind.CALL.is(found.step);
        var mayQuote = !exact && distrustsAnswers && (isCall || StepKind.ASK.is(found.step));
        // The results of branches are steps of their own, which a copy of this one would lack.
        if (found.hasAnswer() && !mayQuote && !Branches.begin(found.step)) {
            return new Verdict.Done(found.step);
        }
        if (isCall && Doubts.recorded(found.step) == null) {
            return new Verdict.Again(found.run, found.index, found.step);
        }
        return found.hadEffect() ? new Verdict.Unsure() : new Verdict.New();
    }

    // A shorter list may be accepted, although the body has already done its work in another way.
    private Verdict refused(Earlier found, boolean exact) {
        var stands = exact || (found.hasLostRequest() && mentions.isOfPresentSubject(found.step.target()));
        return stands && !Branches.begin(found.step) ? new Verdict.Done(found.step) : new Verdict.Unsure();
    }

    // Steps before the last match belong to messages that have left: the body has gone past them.
    private Verdict similar(List<Earlier> same, String target, Set<JsonNode> about, boolean byChance) {
        for (var one : same) {
            var isCandidate = one.position > passed
                    && one.hadEffect()
                    && (byChance || one.step.target().equals(target));
            if (isCandidate && !isAboutOthers(one, about)) {
                return !byChance && isSame(one, about) ? effect(same, one, false) : new Verdict.Unsure();
            }
        }
        return new Verdict.New();
    }

    private boolean isAboutOthers(Earlier one, Set<JsonNode> about) {
        var named = mentions.in(one.step.target(), StepArguments.without(one.step));
        return !one.hasLostRequest() && !named.isEmpty() && !about.isEmpty() && Collections.disjoint(named, about);
    }

    private boolean isSame(Earlier one, Set<JsonNode> about) {
        var step = one.step;
        if (StepKind.NEXT.is(step) || StepKind.EACH.is(step)) {
            return false;
        }
        if (one.hasLostRequest()) {
            return mentions.isOfPresentSubject(step.target())
                    || (mentions.areAll(about) && !doneForSome.contains(action(step.kind(), step.target())));
        }
        // Another request for the very same messages may be another step, such as one for the first element alone.
        return mentions.hasShortened(step, about);
    }
}

package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.DerivedFields;
import kontor.kernel.model.DerivedFields.Source;
import kontor.kernel.model.DerivedFields.Total;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.replay.Query;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.step.Senders.Sender;
import kontor.sdk.KontorException;
import kontor.sdk.Rule.Guarantee;

/**
 * Keeps an outdated count or sum from overwriting a newer one. A query does not say which entity will get its result, so the write reserves that
 * entity and repeats the query. If the answer has changed, a run that has only read computes again. Any other is refused if somebody else has
 * changed the field since the query began.
 */
final class Totals {
    /** A write that is dated this much earlier may still have followed a query. The clocks of two nodes differ by no more. */
    private static final Duration SKEW = Duration.ofSeconds(10);

    private final RuleModel rule;
    private final Steps steps;
    private final ReadValues reads;
    private final ReservedReads reserved;
    private final Senders senders;
    private final BiFunction<NounModel, Query, Outcome> repetition;
    private final Map<String, List<Query>> lastQueries = HashMap.newHashMap(0);
    private final List<Query> allQueries = new ArrayList<>();
    private List<String> lastBranches = List.of();
    private int lastSend = -1;

    Totals(
            RuleModel rule,
            Steps steps,
            ReadValues reads,
            ReservedReads reserved,
            Senders senders,
            BiFunction<NounModel, Query, Outcome> repetition) {
        this.rule = rule;
        this.steps = steps;
        this.reads = reads;
        this.reserved = reserved;
        this.senders = senders;
        this.repetition = repetition;
    }

    private DerivedFields derived() {
        return steps.has(Guarantee.NO_LOST_UPDATES) ? senders.derivedBy(rule.name()) : DerivedFields.NONE;
    }

    void queried(Query query) {
        var totals = derived().totals();
        if (!totals.isEmpty()) {
            reads.queried();
            var last = lastQueries.computeIfAbsent(query.noun(), _ -> new ArrayList<>());
            last.removeIf(one -> !steps.journal().hasOnlyReadSince(one.step()));
            last.add(query);
            if (totals.values().stream().anyMatch(all -> all.contains(new Total(query.noun(), Source.ANY_QUERY)))) {
                allQueries.add(query);
            }
        }
    }

    /** Notes that the current step has sent a message whose rules may change rows. */
    void sent() {
        lastSend = steps.journal().index();
    }

    /** Notes the runs of branches whose results the run may use. */
    void branched(List<String> runs) {
        lastBranches = runs;
    }

    /** Whether a write sets a total, and must therefore reserve its entity. */
    boolean areSetBy(EntityKey entity, EntityCommand command) {
        return mayExist()
                && steps.journal().isAtEnd()
                && ReadValues.overwritten(entity, command)
                        .anyMatch(field -> queriesOf(entity, field).findAny().isPresent());
    }

    private boolean mayExist() {
        return !(lastQueries.isEmpty() && lastBranches.isEmpty() && senders.isEmpty())
                && steps.has(Guarantee.NO_LOST_UPDATES);
    }

    /** Returns the premise of an outdated total that a command sets, if there is one. Its entity must be reserved, and the action waits until the store has it. */
    Optional<Premise> outdatedIn(WriteTarget target, EntityCommand command, Runnable awaitStored) {
        if (!mayExist()) {
            return Optional.empty();
        }
        var entity = target.entity();
        var used = ReadValues.overwritten(entity, command)
                .flatMap(field -> queriesOf(entity, field).map(query -> Map.entry(field, query)))
                .filter(one -> !(isOwn(one.getValue())
                        && reserved.hasProtected(entity, one.getValue().step())))
                .toList();
        if (!used.isEmpty()) {
            awaitStored.run();
        }
        var answers = new HashMap<Query, JsonNode>();
        return used.stream()
                .flatMap(one -> conflictOf(
                        one.getValue(),
                        target,
                        one.getKey(),
                        () -> answers.computeIfAbsent(one.getValue(), this::answerNow))
                        .stream())
                .findFirst();
    }

    private boolean isOwn(Query query) {
        return query.run().equals(steps.levels().runAt(query.step()));
    }

    private Stream<Query> queriesOf(EntityKey entity, String field) {
        var name = entity.noun().name() + "." + field;
        var derived = derived();
        var own = derived.totals().getOrDefault(name, Set.of()).stream().flatMap(this::queriesOf);
        var sent = derived.carried().contains(name) && senders.mayPass(passed -> passed.endsWith(DerivedFields.TOTAL))
                ? sentQueriesOf(senders.ofThisRun())
                : Stream.<Query>empty();
        // The code may set the field in several places. After a newer read of the entity, this is the one that computes
        // from that read.
        return Stream.concat(own, sent)
                .filter(query -> !(derived.isFromLastRead(name)
                        && reads.hasReadAfter(isOwn(query) ? query.step() : -1, entity)));
    }

    private Stream<Query> queriesOf(Total total) {
        var queries = switch (total.source()) {
            case LAST_QUERIES -> lastQueries.getOrDefault(total.noun(), List.of()).stream();
            case ANY_QUERY -> allQueries.stream();
            case BRANCH ->
                lastBranches.stream()
                        .flatMap(senders::load)
                        .flatMap(branch -> branch.steps().stream().flatMap(step -> Query.of(branch.run(), step)));
        };
        return queries.filter(query -> query.noun().equals(total.noun()));
    }

    /** Returns the last query of each noun from the nearest sender that has passed a total on. */
    private static Stream<Query> sentQueriesOf(Stream<Sender> among) {
        return among.map(sender -> sender.before().stream()
                        .flatMap(step -> Query.of(sender.active().run(), step))
                        .filter(query -> sender.passed().containsKey(query.noun() + "." + DerivedFields.TOTAL))
                        .collect(Collectors.toMap(Query::noun, query -> query, (_, later) -> later, TreeMap::new))
                        .values())
                .filter(queries -> !queries.isEmpty())
                .limit(1)
                .flatMap(Collection::stream);
    }

    private Optional<Premise> conflictOf(Query query, WriteTarget target, String field, Supplier<JsonNode> now) {
        boolean mayReadAgain = isOwn(query) && steps.journal().hasOnlyReadSince(query.step());
        // An entity that does not exist cannot be reserved before the query, whose answer may never stand still.
        boolean isChanged = (mayReadAgain && !reserved.hasQueuedAt(target.entity()))
                || wasChanged(query, target, field, mayReadAgain);
        if (!(isChanged || isUpToDate(query, target, field, now)) || Equivalence.test(query.answer(), now.get())) {
            return Optional.empty();
        }
        var origin = (isOwn(query) ? "this run" : "the run " + query.run())
                + " had computed its value from the rows of " + query.noun() + " in step " + query.step();
        return Optional.of(new Premise(field, isOwn(query) ? query.step() : EarlierValues.GIVEN, origin, isChanged));
    }

    /** A newer total that equals the stored one has left no change in the history. */
    private boolean isUpToDate(Query query, WriteTarget target, String field, Supplier<JsonNode> now) {
        return isOwn(query)
                && !steps.journal().hasDelegatedSince(query.step())
                && lastSend < query.step()
                && !reads.hasWrittenAfter(query.step(), query.noun())
                && target.valueOf(field) instanceof JsonNode stored
                && Equivalence.test(stored, query.figureIn(now.get()))
                && !Equivalence.test(stored, query.figureIn(query.answer()));
    }

    private boolean wasChanged(Query query, WriteTarget target, String field, boolean mayReadAgain) {
        var entity = target.entity();
        boolean includesField = query.noun().equals(entity.noun().name())
                && query.request().path("field").asText().equals(field);
        var since = mayReadAgain || includesField ? query.blindFrom().minus(SKEW) : query.blindFrom();
        return target.lastChangeAfter(since, field, change -> senders.isWorkOf(query.run(), change))
                .filter(change ->
                        isOwn(query) || sentQueriesOf(senders.of(change)).noneMatch(query::supersedes))
                .isPresent();
    }

    /** A query that is refused by now, as after a change of its noun, has no answer. */
    private JsonNode answerNow(Query query) {
        try {
            return steps.code().noun(query.noun()) instanceof NounModel noun
                            && repetition.apply(noun, query) instanceof Done(var now)
                    ? now
                    : Json.of(null);
        } catch (KontorException _) {
            return Json.of(null);
        }
    }
}

package kontor.kernel.run.step;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.DerivedFields.Source;
import kontor.kernel.model.DerivedFields.Total;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.replay.Query;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.Rule.Guarantee;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an outdated count or sum from overwriting a newer one. A query does not say which entity will get its result, so the write looks back: it
 * conflicts if somebody else has set the field since the query began, and the query now has another answer.
 */
final class Totals {
    /** A write that is dated this much earlier may still have followed a query. The clocks of two nodes differ by no more. */
    private static final Duration SKEW = Duration.ofSeconds(10);

    private final RuleModel rule;
    private final Steps steps;
    private final ReservedReads reserved;
    private final Map<String, List<Query>> lastQueries = HashMap.newHashMap(0);
    private final List<Query> allQueries = new ArrayList<>();
    private @Nullable StepRecord lastBranches;

    Totals(RuleModel rule, Steps steps, ReservedReads reserved) {
        this.rule = rule;
        this.steps = steps;
        this.reserved = reserved;
    }

    private Map<String, Set<Total>> byField() {
        return steps.has(Guarantee.NO_LOST_UPDATES)
                ? steps.code().analysis().derivedBy(rule.name()).totals()
                : Map.of();
    }

    void queried(Query query) {
        if (!byField().isEmpty()) {
            var last = lastQueries.computeIfAbsent(query.noun(), _ -> new ArrayList<>());
            last.removeIf(one -> !steps.journal().hasOnlyReadSince(one.step()));
            last.add(query);
            if (byField().values().stream().anyMatch(all -> all.contains(new Total(query.noun(), Source.ANY_QUERY)))) {
                allQueries.add(query);
            }
        }
    }

    /** Notes the step of branches whose results the run may use. */
    void branched(StepRecord call) {
        lastBranches = call;
    }

    boolean isEmpty() {
        return lastQueries.isEmpty() && lastBranches == null;
    }

    /** Returns nothing for a field that is no total. */
    Stream<Premise> premisesOf(EntityKey entity, String field, WriteTarget target) {
        return byField().getOrDefault(entity.noun().name() + "." + field, Set.of()).stream()
                .flatMap(total -> switch (total.source()) {
                    case LAST_QUERIES ->
                        ofQueries(lastQueries.getOrDefault(total.noun(), List.of()).stream(), entity, field, target);
                    case ANY_QUERY ->
                        ofQueries(
                                allQueries.stream().filter(query -> query.noun().equals(total.noun())),
                                entity,
                                field,
                                target);
                    case BRANCH ->
                        Stream.ofNullable(lastBranches)
                                .map(call -> Premise.of(
                                        target,
                                        field,
                                        call.index(),
                                        "this run had started the branches that have counted " + total.noun()
                                                + " in step " + call.index(),
                                        target.hasChangedAfter(call.startedAt(), field)));
                });
    }

    private Stream<Premise> ofQueries(Stream<Query> queries, EntityKey entity, String field, WriteTarget target) {
        return queries.filter(query -> reserved.versionAt(entity, query.step()) == 0)
                .map(query -> Premise.of(
                        target,
                        field,
                        query.step(),
                        "this run had computed its value from the rows of " + query.noun() + " in step " + query.step(),
                        target.hasChangedAfter(earliest(query, entity, field), field) && hasOtherAnswer(query)));
    }

    // In doubt, a run that can read again does so. For any other run, its own writes may be what has changed the
    // answer.
    private Instant earliest(Query query, EntityKey entity, String field) {
        boolean includesField = query.noun().equals(entity.noun().name())
                && query.request().path("field").asText().equals(field);
        return includesField || steps.journal().hasOnlyReadSince(query.step())
                ? query.startedAt().minus(SKEW)
                : query.startedAt();
    }

    private static boolean hasOtherAnswer(Query query) {
        return !(query.answer() instanceof Done(var before)
                && query.again().get() instanceof Done(var now)
                && Equivalence.test(before, now));
    }
}

package kontor.testkit;

import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.where.Filter;

/** Judges the stored histories and steps of a {@link BankSimulation}: they must be those of some serial order of whole transactions. */
final class BankVerdict {
    private static final int ALL = 1_000_000;

    /** Too little money, a taken id or tag, a version that has changed, the rule's own refusal, and a branch with one of these. */
    private static final Set<String> REFUSALS =
            Set.of("KON-2422", "KON-2409", "KON-2411", "KON-2416", "KON-2500", "KON-2530", "KON-2501");

    private final BankSimulation simulation;
    private final Store store;
    private final Model model;
    private final List<RunRecord> runs;
    private final Map<EntityVersion, EntityEvent> events = new HashMap<>();
    private final Map<EntityVersion, EntityState> states = new HashMap<>();

    /** The answers of the transactions that are recorded as done, by run and step. */
    private final Map<String, List<CommittedEntity>> committed = new HashMap<>();

    BankVerdict(BankSimulation simulation) {
        this.simulation = simulation;
        this.store = simulation.store;
        this.model = simulation.model();
        this.runs = join(store.runs(null, null, ALL, null)).items();
        List.of("Purse", "Slot", "Mark")
                .forEach(noun -> join(store.ids(noun, Filter.EVERY, null, ALL)).forEach(id -> read(noun, id)));
        for (var run : runs) {
            for (var step : join(store.run(run.id())).orElseThrow().steps()) {
                if (StepKind.TRANSACTION.is(step) && step.outcome() instanceof Outcome.Done(var answer)) {
                    committed.put(run.id() + "." + step.index(), CommittedEntity.in(answer));
                }
            }
        }
    }

    private void read(String noun, String id) {
        var state = EntityState.NONE;
        for (var event : join(store.history(noun, id, 0, ALL))) {
            assertThat(Entities.chained(state.hash(), event))
                    .as("the hash of %s %s", id, event.version())
                    .isTrue();
            state = Entities.evolve(model.noun(noun), state, event);
            events.put(new EntityVersion(noun, id, event.version()), event);
            states.put(new EntityVersion(noun, id, event.version()), state);
        }
        assertThat(Json.text(Json.of(join(store.entity(noun, id)).orElseThrow())))
                .isEqualTo(Json.text(Json.of(state)));
    }

    /** Returns the number of committed transactions. */
    int check() {
        everyRunHasEndedAndNoneFailedOfContention();
        everyTransactionIsWholeAndAsItsRunSawIt();
        everyEventOfATransactionIsCommittedAndLeadsToTheOthers();
        thereIsASerialOrder();
        moneyAndTagsAreKept();
        noMessagePrecedesItsCause();
        return committed.size();
    }

    void checkNothingIsLeft() {
        assertThat(simulation.node.unfinished())
                .as("envelopes, runs and reservations in memory")
                .isZero();
        assertThat(FlowPermitsTest.rowsOf(store, Simulation.SHAPE.shards()))
                .as("rows that are left")
                .isEmpty();
        for (int shard = 0; shard < Simulation.SHAPE.shards(); shard++) {
            assertThat(join(store.shard(shard, Instant.MAX)).pending())
                    .as("messages without their runs")
                    .isEmpty();
        }
    }

    private void everyRunHasEndedAndNoneFailedOfContention() {
        for (var run : runs) {
            assertThat(run.state().ended()).as("%s has ended", run).isTrue();
            if (run.state() == RunState.FAILED || run.state() == RunState.REFUSED) {
                assertThat(run.error().code()).as("the error of %s", run).isIn(REFUSALS);
            }
        }
        assertThat(states.values())
                .as("marks of rules that saw half a transaction")
                .noneMatch(state -> state.state().path("what").asText().equals(Bank.TORN));
    }

    private void noMessagePrecedesItsCause() {
        var startedBy = runs.stream().collect(Collectors.toMap(RunRecord::id, RunRecord::message));
        var earlier = new HashSet<String>();
        for (var message : simulation.store.everyMessage()) {
            if (message.cause() != null && startedBy.get(message.cause().run()) instanceof String cause) {
                assertThat(earlier).as("the messages before %s", message.id()).contains(cause);
            }
            earlier.add(message.id());
        }
    }

    private static EntityVersion versionOf(CommittedEntity entity) {
        return new EntityVersion(entity.noun(), entity.id(), entity.version());
    }

    private static String writerOf(EntityEvent event) {
        return event.key().run() + "." + event.key().step();
    }

    private void everyTransactionIsWholeAndAsItsRunSawIt() {
        committed.forEach((step, entities) -> entities.forEach(entity -> {
            var version = versionOf(entity);
            assertThat(events).as("the events of %s", step).containsKey(version);
            assertThat(writerOf(events.get(version)).equals(step))
                    .as("%s has written %s", step, version)
                    .isEqualTo(entity.changed());
            assertThat(Json.text(entity.state()))
                    .as("%s, as %s saw it", version, step)
                    .isEqualTo(Json.text(states.get(version).state()));
        }));
    }

    private void everyEventOfATransactionIsCommittedAndLeadsToTheOthers() {
        events.forEach((version, event) -> {
            if (event.cause().transaction() == null) {
                return;
            }
            assertThat(committed).as("the transaction of %s", version).containsKey(writerOf(event));
            var reached = new HashSet<EntityVersion>();
            for (var next = version; reached.add(next); ) {
                next = events.get(next).cause().transaction().next();
            }
            assertThat(reached)
                    .containsExactlyInAnyOrderElementsOf(committed.get(writerOf(event)).stream()
                            .filter(CommittedEntity::changed)
                            .map(BankVerdict::versionOf)
                            .toList());
        });
    }

    // The serialization graph: the writer of a version precedes its readers, and all precede the writer of the next.
    private void thereIsASerialOrder() {
        var before = new HashMap<String, Set<String>>();
        BiConsumer<String, String> order = (first, second) ->
                before.computeIfAbsent(second, _ -> new HashSet<>()).add(first);
        BiConsumer<String, EntityVersion> precedesNext = (step, version) -> {
            var next = events.get(new EntityVersion(version.noun(), version.id(), version.version() + 1));
            if (next != null) {
                order.accept(step, writerOf(next));
            }
        };
        events.forEach((version, event) -> precedesNext.accept(writerOf(event), version));
        committed.forEach((step, entities) -> entities.stream()
                .filter(one -> !one.changed())
                .map(BankVerdict::versionOf)
                .forEach(read -> {
                    order.accept(writerOf(events.get(read)), step);
                    precedesNext.accept(step, read);
                }));
        while (before.entrySet().removeIf(one -> one.getValue().stream().noneMatch(before::containsKey))) {
            // Each pass places the steps whose predecessors have their places.
        }
        assertThat(before).as("steps in a cycle of the serialization graph").isEmpty();
    }

    private void moneyAndTagsAreKept() {
        var purses = join(store.rows("Purse", Filter.EVERY, List.of(), ALL, null)).items().stream()
                .map(row -> row.entity().state())
                .toList();
        assertThat(purses.stream()
                        .mapToLong(purse -> purse.path("cents").asLong())
                        .sum())
                .as("all money")
                .isEqualTo(BankSimulation.RESERVE + Bank.PURSES.size() * BankSimulation.START);
        assertThat(purses.stream().map(purse -> purse.path("tag")).filter(tag -> !tag.isNull()))
                .as("tags")
                .doesNotHaveDuplicates();
    }
}

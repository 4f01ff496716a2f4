package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import kontor.kernel.Names;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.entity.Stored;
import kontor.kernel.file.FileIds;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.log.JointWrite;
import kontor.kernel.webhook.ForwardRule;
import kontor.kernel.where.WaitAddress;
import org.jspecify.annotations.Nullable;

/** Encrypts one write. It reads the store as the previous writes have left it. */
final class WriteSealer {
    private final Seals seals;
    private final Model model;
    private final PersonalData data;
    private final Store store;
    private EntitySealer entities;

    /** The shard's runs in memory; any other is read from the store. */
    private final Map<String, RunSealer> runs;

    /** The messages that entities have caused in this write, by identity. */
    private final Map<String, Message> caused = new HashMap<>();

    /** The keys of the answers in this write, by the id of their command or the run of their branch. */
    private final Map<String, Set<String>> answers = new HashMap<>();

    /** The outcomes of branches in this write, by parent, for a sealer that is made from the store. */
    private final Map<String, List<Consumer<RunSealer>>> unseen = new HashMap<>();

    private final Map<String, Optional<ActiveRun>> read = new HashMap<>();

    WriteSealer(Seals seals, Model model, Store store, Map<String, RunSealer> runs) {
        this.seals = seals;
        this.model = model;
        this.data = model.personal();
        this.store = store;
        this.entities = new EntitySealer(seals, model, store);
        this.runs = runs;
    }

    /** Encrypts the segments in their order, because a value may belong to a person through a row that another shard has just written. */
    static JointWrite sealAll(JointWrite write, Function<Integer, WriteSealer> ofShard) {
        var sealers = new HashMap<Integer, WriteSealer>();
        var sealed = new ArrayList<ShardRecord>();
        EntitySealer last = null;
        for (var segment : write.segments()) {
            var sealer = sealers.computeIfAbsent(segment.shard(), ofShard);
            last = last == null ? sealer.entities : last.next();
            sealer.entities = last;
            sealed.add((ShardRecord) sealer.seal(segment));
        }
        return new JointWrite(sealed);
    }

    Write seal(Write write) {
        return switch (write) {
            case Stored stored -> entity(stored);
            case ShardRecord record -> {
                var events = new ArrayList<ShardEvent>();
                record.events().forEach(event -> events.add(event(event)));
                yield new ShardRecord(record.shard(), record.sequence(), record.epoch(), events);
            }
            default -> throw new IllegalArgumentException("not a write of a shard: " + write.getClass());
        };
    }

    // No default: each new kind of event needs a decision here.
    private ShardEvent event(ShardEvent event) {
        return switch (event) {
            case ShardEvent.EntityWritten(var stored) -> new ShardEvent.EntityWritten(entity(stored));
            case ShardEvent.Accepted(var message, var started) -> {
                begin(started, message, Set.of());
                yield new ShardEvent.Accepted(message(message), started);
            }
            case ShardEvent.Dispatched dispatched -> dispatch(dispatched);
            case ShardEvent.Posted(var to, var sequence, var envelope) ->
                new ShardEvent.Posted(to, sequence, envelope(envelope));
            case ShardEvent.Delayed(var message, var due) -> new ShardEvent.Delayed(message(message), due);
            case ShardEvent.Stepped(var run, var steps) ->
                new ShardEvent.Stepped(
                        run, steps.stream().map(step -> step(run, step)).toList());
            case ShardEvent.Answered answered -> answer(answered);
            case ShardEvent.Moved(var run) -> new ShardEvent.Moved(move(run));
            case ShardEvent.Awaiting wait -> awaiting(wait);
            case ShardEvent.WaitFiled(var run, var step, var address, var bytes) ->
                new ShardEvent.WaitFiled(run, step, secret(address), bytes);
            case ShardEvent.EachMoved(var run, var step, var state) ->
                state == null || state.where().isEmpty()
                        ? event
                        : new ShardEvent.EachMoved(
                                run, step, state.with(sealerOf(run).condition(state.where(), entities)));
            case ShardEvent.FlowMoved(var name, TransactionRow.Reservation reservation) ->
                new ShardEvent.FlowMoved(name, entities.seal(reservation));
            case ShardEvent.FlowMoved(var name, var row) ->
                row instanceof Pass pass && pass.end() instanceof Outcome.Refused error
                        ? new ShardEvent.FlowMoved(
                                name, pass.ending(sealerOf(pass.run()).outcome(error, entities)))
                        : event;
            case ShardEvent.Taken _,
                    ShardEvent.Delivered _,
                    ShardEvent.Undelayed _,
                    ShardEvent.Cancelling _,
                    ShardEvent.AwaitingOver _,
                    ShardEvent.Ticked _,
                    ShardEvent.Scheduled _,
                    ShardEvent.Skipped _,
                    ShardEvent.Paused _ -> event;
        };
    }

    private Stored entity(Stored stored) {
        stored.pending().forEach(message -> caused.put(message.identity(), message));
        return entities.seal(stored, this::message);
    }

    // --- waits

    private ShardEvent awaiting(ShardEvent.Awaiting wait) {
        var address = wait.address();
        return new ShardEvent.Awaiting(
                wait.run(),
                wait.step(),
                wait.type(),
                sealerOf(wait.run()).equalities(wait.equals(), entities),
                wait.since(),
                address == null ? null : secret(address));
    }

    private WaitAddress secret(WaitAddress address) {
        return SecretAddresses.of(address, seals.keys().stored());
    }

    // --- messages

    private Message message(Message message) {
        var page = EachPage.in(message);
        if (page != null) {
            return page(message, page);
        }
        var sealed = data.map(message, (person, value) -> entities.sealDeclared(person, value, () -> filesOf(message)));
        var names = new TreeSet<>(seals.namesIn(sealed));
        var copied = entities.keysOf(PersonalData.copiedInto(message));
        if (!copied.isEmpty()) {
            sealed = members(sealed, copied, data.subjectOf(message.type()));
            names.addAll(copied);
        }
        var hash = message.hash();
        return message.as(message.type(), sealed)
                .identifiedBy(hash.equals(Erasure.HASH) ? hash : seals.seal(names, hash));
    }

    // A write over HTTP may be refused, and then its files are not the person's.
    private Collection<String> filesOf(Message message) {
        return message.type().equals(Names.WRITE)
                ? List.of()
                : FileIds.declared(model, message).values();
    }

    private ObjectNode members(JsonNode payload, Set<String> names, @Nullable String subject) {
        var sealed = Json.object();
        payload.properties()
                .forEach(member -> sealed.set(
                        member.getKey(),
                        member.getKey().equals(subject) ? member.getValue() : seals.seal(names, member.getValue())));
        return sealed;
    }

    private Message page(Message carrier, EachPage page) {
        if (page.prefix() == null) {
            // The page carries its parent's message only for the trace, but that message has the hash of the data.
            return EachPages.with(carrier, page, page.message().identifiedBy(""), null);
        }
        var parent = new RunSealer(seals, data);
        parent.see(page.message());
        return EachPages.with(carrier, page, message(page.message()), parent.steps(page.prefix(), entities));
    }

    private Envelope envelope(Envelope envelope) {
        return switch (envelope) {
            case Envelope.Sent(var message, var stamp) -> new Envelope.Sent(message(message), stamp);
            case Envelope.Reply(var run, var step, var outcome) ->
                new Envelope.Reply(run, step, outcome(keysOfAnswer(run, step), outcome));
            case Envelope.PageDone done -> {
                var end = done.branch();
                yield end == null
                        ? done
                        : done.of(end.with(outcome(keysOfBranch(end.run(), end.outcome()), end.outcome())));
            }
            case Envelope.PageCancelled _, Envelope.Flow _, Envelope.Transaction _ -> envelope;
        };
    }

    private Outcome outcome(Set<String> names, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Done(var value) -> new Outcome.Done(seals.seal(names, value));
            case Outcome.Refused(var code, var detail, var _) -> new Outcome.Refused(code, seals.seal(names, detail));
        };
    }

    // --- runs

    private void begin(List<RunRecord> started, Message message, Set<String> destroyed) {
        for (var run : started) {
            var sealer = new RunSealer(seals, data);
            if (ForwardRule.readsData(run)) {
                sealer.seeDestroyed(destroyed);
                show(sealer, message);
            }
            runs.put(run.id(), sealer);
        }
    }

    private ShardEvent dispatch(ShardEvent.Dispatched event) {
        var message = caused.get(event.source() + "\u0000" + event.message());
        if (message != null) {
            begin(event.runs(), message, Set.of());
        } else if (!event.runs().isEmpty()) {
            var unsealer = new Unsealer(seals);
            await(store.message(event.source(), event.message()))
                    .map(found -> unsealer.message(found.message()))
                    .ifPresent(stored -> begin(event.runs(), stored, unsealer.destroyed()));
        }
        return event;
    }

    /** Shows a sealer its run's message and, for a row of an {@code each}, everything that the parent has seen. */
    private void show(RunSealer sealer, Message message) {
        var page = EachPage.in(message);
        if (page == null) {
            sealer.see(message);
        } else if (page.prefix() == null) {
            showRecord(sealer, page.parent(), page.step());
        } else {
            sealer.see(page.message());
            page.prefix().forEach(sealer::see);
        }
    }

    private void showRecord(RunSealer sealer, String run, int lastStep) {
        var stored = read.computeIfAbsent(run + "." + lastStep, _ -> await(store.parked(run, lastStep)))
                .orElse(null);
        if (stored == null || !ForwardRule.readsData(stored.run())) {
            return;
        }
        var unsealer = new Unsealer(seals);
        var opened = unsealer.active(stored);
        show(sealer, opened.message());
        for (int i = 0; i < opened.steps().size(); i++) {
            var step = opened.steps().get(i);
            sealer.see(step);
            if (step.outcome() != null && hasForeignOutcome(step)) {
                sealer.see(keysIn(stored.steps().get(i).outcome()), step.outcome());
            }
        }
        sealer.seeDestroyed(destroyedInUse(stored, unsealer.destroyed()));
    }

    // The body of a batch has only the values of its current line-up. Its later steps must stay readable.
    private Set<String> destroyedInUse(ActiveRun stored, Set<String> all) {
        var current = BatchSteps.current(stored.steps());
        if (all.isEmpty() || current.stream().noneMatch(StepKind.PAYLOADS::is)) {
            return all;
        }
        var unsealer = new Unsealer(seals);
        unsealer.steps(current);
        return unsealer.destroyed();
    }

    private RunSealer sealerOf(String run) {
        var sealer = runs.get(run);
        if (sealer == null) {
            sealer = new RunSealer(seals, data);
            showRecord(sealer, run, Integer.MAX_VALUE);
            for (var show : unseen.getOrDefault(run, List.of())) {
                show.accept(sealer);
            }
            runs.put(run, sealer);
        }
        return sealer;
    }

    private static boolean hasForeignOutcome(StepRecord step) {
        return switch (StepKind.of(step).answer()) {
            case REPLY, BRANCH, MESSAGE -> true;
            case OWN, ENTITIES, SCORED_ENTITIES, PAYLOADS, VALUE, TRANSACTION -> false;
        };
    }

    // A parent is not read for each of its branches: an outcome has the keys of the branch's own result.
    private StepRecord branch(String run, StepRecord step, Outcome outcome) {
        var names = keysOfBranch(Branches.runOf(step), outcome);
        Consumer<RunSealer> show = sealer -> {
            sealer.see(step);
            sealer.see(names, outcome);
        };
        var known = runs.get(run);
        if (known == null) {
            unseen.computeIfAbsent(run, _ -> new ArrayList<>()).add(show);
        } else {
            show.accept(known);
        }
        return step.ended(outcome(names, outcome), Objects.requireNonNull(step.endedAt()));
    }

    private Set<String> keysOfBranch(String run, Outcome outcome) {
        if (Branches.isEmpty(outcome)) {
            return Set.of();
        }
        return answers.computeIfAbsent(
                run,
                _ -> await(store.parked(run, -1))
                        .map(found -> keysIn(found.run().result(), found.run().error()))
                        .orElse(Set.of()));
    }

    private StepRecord step(String run, StepRecord step) {
        if (StepKind.BRANCH.is(step) && step.outcome() != null) {
            return branch(run, step, step.outcome());
        }
        if (StepKind.TRANSACTION.is(step) && step.outcome() instanceof Outcome.Done(var answer)) {
            entities.committed(CommittedEntity.in(answer));
        }
        var sealer = sealerOf(run);
        sealer.see(step);
        if (step.outcome() != null && hasForeignOutcome(step)) {
            var isReply = StepKind.of(step).answer() == StepKind.Answer.REPLY;
            sealer.see(isReply ? keysOfAnswer(run, step.index()) : keysOfMatch(step), step.outcome());
        }
        sealer.takeLinks().forEach((person, messages) -> {
            for (var key : entities.keysOf(List.of(person))) {
                messages.forEach(message -> seals.keys().link(key, message));
            }
        });
        return sealer.step(step, entities);
    }

    private ShardEvent answer(ShardEvent.Answered event) {
        var open = sealerOf(event.run()).open(event.step());
        // The store ignores a second answer.
        var outcome = open == null
                ? sealerOf(event.run()).outcome(event.outcome(), entities)
                : Objects.requireNonNull(step(event.run(), open.ended(event.outcome(), event.at()))
                        .outcome());
        return new ShardEvent.Answered(event.run(), event.step(), outcome, event.at());
    }

    private RunRecord move(RunRecord run) {
        if (run.error() == null && (run.result() == null || run.result().isNull())) {
            return run;
        }
        var sealed = sealerOf(run.id()).run(run, entities);
        if (run.source().equals(Message.RUNS)) {
            answers.computeIfAbsent(run.row() == null ? run.message() : run.id(), _ -> new TreeSet<>())
                    .addAll(keysIn(sealed.result(), sealed.error()));
        }
        return sealed;
    }

    // An answer has the keys of the result that it copies. That result is in this write, or stored by another shard.
    private Set<String> keysOfAnswer(String run, int step) {
        return answers.computeIfAbsent(run + "." + step, command -> {
            var names = new TreeSet<String>();
            await(store.message(Message.RUNS, command))
                    .ifPresent(found -> found.runs().forEach(one -> names.addAll(keysIn(one.result(), one.error()))));
            return names;
        });
    }

    private Set<String> keysOfMatch(StepRecord wait) {
        return wait.outcome() instanceof Outcome.Done(var found) && found.has("id")
                ? await(store.message(found.get("id").asText()))
                        .map(stored -> seals.namesIn(stored.message().data()))
                        .orElse(Set.of())
                : Set.of();
    }

    private Set<String> keysIn(@Nullable JsonNode result, Outcome.@Nullable Refused error) {
        var names = new TreeSet<>(seals.namesIn(result));
        names.addAll(keysIn(error));
        return names;
    }

    private Set<String> keysIn(@Nullable Outcome stored) {
        return switch (stored) {
            case null -> Set.of();
            case Outcome.Done(var value) -> seals.namesIn(value);
            case Outcome.Refused(var _, var detail, var trace) ->
                seals.namesIn(Json.list().add(detail).add(trace));
        };
    }
}

package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.TransactionPart.Kind;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.TransactionLink;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Persons;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.TransactionMove;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.sdk.Db;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.TransactionWrites;
import org.jspecify.annotations.Nullable;

/**
 * {@code db.atomically} as a step. The run prepares the entities, and its shard decides by recording the step's outcome. An attempt that
 * ends before that has changed nothing. docs/internals/transactions.md describes the protocol.
 */
final class TransactionSteps {
    private final Ticket ticket;
    private final RunHost host;
    private final Steps steps;
    private final EntitySteps entities;
    private final ReadValues reads;
    private final ReservedReads reserved;
    private final Conflicts conflicts;

    /** Whether the step is a single write, whose refusals have no word of a transaction. */
    private boolean isAlone;

    /** The events of the transaction once all its entities are reserved. */
    private @Nullable List<EntityVersion> prepared;

    /**
     * An entity of the transaction.
     *
     * @param noun the noun of the running code
     * @param expected what the run expects of it
     */
    private record Participant(
            NounModel noun, EntityCommand command, EntityRequest request, EntityCommand.@Nullable Expect expected) {
        /** All releases agree on this order, so transactions that wait for entities in it cannot deadlock. */
        static final Comparator<Participant> ORDER = Comparator.<Participant, String>comparing(
                        one -> one.request.noun().firstName())
                .thenComparing(Participant::id);

        String id() {
            return request.id();
        }

        EntityKey key() {
            return new EntityKey(noun, id());
        }
    }

    TransactionSteps(
            Ticket ticket,
            RunHost host,
            Steps steps,
            EntitySteps entities,
            ReadValues reads,
            ReservedReads reserved,
            Conflicts conflicts) {
        this.reads = reads;
        this.reserved = reserved;
        this.conflicts = conflicts;
        this.ticket = ticket;
        this.host = host;
        this.steps = steps;
        this.entities = entities;
    }

    /** Takes the step, once. */
    Db.Committed atomically(Consumer<TransactionWrites> body) {
        var plan = collect(body);
        for (var one : plan.entities()) {
            if (one.parts().stream().anyMatch(part -> part.kind() == Kind.UPSERT)) {
                reads.beforeUpsert(one.key(), one.changes(), reserved.holds(one.key()));
            }
        }
        Steps.Action action =
                (step, hash) -> prepare(plan, new StepKey(ticket.run().id(), step, hash));
        var outcome = reserved.isOpen()
                ? steps.commit(StepKind.TRANSACTION, "", plan.request(), action)
                : steps.effect(StepKind.TRANSACTION, "", plan.request(), action);
        commitIfPrepared();
        if (outcome instanceof Outcome.Refused refusal) {
            throw TransactionRefusals.thrown(refusal, plan.entities());
        }
        var committed = CommittedEntity.in(Values.done(outcome));
        noteWrites(plan, committed);
        return new CommittedEntities(steps, committed);
    }

    private TransactionPlan collect(Consumer<TransactionWrites> body) {
        var plan = new TransactionPlan(entities, steps, reads);
        var journal = steps.journal();
        // The lambda may ask for the time, but cannot take that step.
        var _ = steps.present();
        try {
            journal.collect(StepKind.TRANSACTION.word(), () -> body.accept(plan));
        } catch (RuntimeException e) {
            // It may have seen one entity before another transaction and one after it, and no commit will test that.
            if (plan.read().size() > 1
                    && journal.recordedAt(journal.index()) == null
                    && !plan.read().stream().allMatch(reserved::hasQueuedAt)) {
                throw reserved.readAgain(plan.read());
            }
            throw e;
        } finally {
            plan.close();
        }
        return plan;
    }

    private void noteWrites(TransactionPlan plan, List<CommittedEntity> committed) {
        for (var one : committed) {
            if (steps.code().noun(one.noun()) instanceof NounModel noun
                    && plan.partsOf(new EntityKey(noun, one.id())) instanceof EntityParts parts) {
                reads.written(parts.key(), parts.changes(), one.state());
            }
        }
    }

    /** Takes the step of a single write as a transaction, which may have reserved its entity already. */
    Outcome commitAlone(
            StepKind kind,
            EntityKey entity,
            JsonNode request,
            Supplier<EntityCommand> command,
            EntityCommand.@Nullable Expect expected) {
        isAlone = true;
        var outcome = steps.commit(kind, entity.target(), request, (step, hash) -> {
            Admission.checkId(entity.id(), "/id");
            var answer = prepare(List.of(participant(
                    entity, command.get(), expected, new StepKey(ticket.run().id(), step, hash))));
            return answer instanceof Outcome.Done(var all)
                    ? new Outcome.Done(CommittedEntity.in(all).getFirst().state())
                    : answer;
        });
        commitIfPrepared();
        return outcome;
    }

    private void commitIfPrepared() {
        if (prepared != null) {
            steps.journal().transact(new TransactionMove.Commit(prepared));
        }
    }

    private Outcome prepare(TransactionPlan plan, StepKey key) {
        if (plan.entities().isEmpty()) {
            return new Outcome.Done(Json.list());
        }
        entities.awaitUpgrade("db.atomically");
        return prepare(plan.entities().stream()
                .map(one -> participant(one.key(), commandOf(one), plan.expectationOf(one), key))
                .sorted(Participant.ORDER)
                .toList());
    }

    private Outcome prepare(List<Participant> participants) {
        var files = new ArrayList<WrittenFiles>();
        var owners = owners(participants);
        var refusal = refusalOf(participants, owners, files);
        if (refusal != null) {
            files.forEach(WrittenFiles::release);
            return refusal;
        }
        return reserve(participants, withOwners(participants, owners), () -> files.forEach(WrittenFiles::release));
    }

    private EntityCommand commandOf(EntityParts one) {
        return new EntityCommand.Sequence(one.parts().stream()
                .map(part -> part.kind() == Kind.REQUIRE ? entities.require(one.noun(), part.value()) : part.command())
                .toList());
    }

    private Participant participant(
            EntityKey entity, EntityCommand command, EntityCommand.@Nullable Expect expected, StepKey key) {
        var guarded = conflicts.guarded(entity, expected, command);
        return new Participant(
                entity.noun(), guarded, entities.request(entity.noun(), entity.id(), guarded, key, false), expected);
    }

    /** Makes the checks that precede any write, and adds the files that they reserve. */
    private Outcome.@Nullable Refused refusalOf(
            List<Participant> participants, Map<String, List<String>> owners, List<WrittenFiles> files) {
        for (var one : participants) {
            files.add(new WrittenFiles(host, steps, one.noun(), one.id(), owners));
            var ofFiles = files.getLast().refusalOf(one.command());
            if (ofFiles != null) {
                return refused(one, ofFiles.code(), ofFiles.detail());
            }
            var ofPerson = steps.personal().refusalOf(one.noun(), one.id(), one.command());
            if (ofPerson != null) {
                return refused(one, ofPerson.code(), ofPerson.detail());
            }
        }
        return null;
    }

    /** Returns, by their references, the persons whom the transaction makes its entities belong to. */
    private Map<String, List<String>> owners(List<Participant> participants) {
        var data = host.model().personal();
        var owners = new HashMap<String, List<String>>();
        for (var one : participants) {
            var request = one.request();
            var written = data.ownersWritten(request.noun(), one.id(), request.command());
            if (!written.isEmpty()) {
                owners.put(Persons.reference(request.noun(), one.id()), written);
            }
        }
        return owners;
    }

    /** Returns the causes of the participants' events. */
    private List<Cause> withOwners(List<Participant> participants, Map<String, List<String>> owners) {
        var data = host.model().personal();
        return participants.stream()
                .map(Participant::request)
                .map(request -> {
                    var needed = new TreeMap<String, List<String>>();
                    addOwners(data.personsWritten(request.noun(), request.id(), request.command()), owners, needed);
                    return request.cause().partOf(new TransactionLink(null, needed));
                })
                .toList();
    }

    private static void addOwners(
            Collection<String> persons, Map<String, List<String>> owners, Map<String, List<String>> needed) {
        for (var person : persons) {
            var behind = owners.get(person);
            if (behind != null && needed.putIfAbsent(person, behind) == null) {
                addOwners(behind, owners, needed);
            }
        }
    }

    /** Reserves all entities, or none. It first asks them all at once; if one is taken, it begins again and waits for each in turn. */
    private Outcome reserve(List<Participant> participants, List<Cause> causes, Runnable ifRefused) {
        var ids = participants.stream().map(Participant::id).toList();
        var open = reserved.handOver();
        for (int tries = participants.size() > 1 || open != null ? 0 : 1; ; tries++) {
            var transaction = tries == 0 && open != null ? open.transaction() : reserved.newTransaction();
            var held = tries == 0 && open != null ? open.ids() : List.<String>of();
            steps.journal()
                    .transact(new TransactionMove.Begin(
                            transaction,
                            Stream.concat(held.stream(), ids.stream()).toList()));
            boolean waits = tries > 0;
            var requests = IntStream.range(0, ids.size())
                    .mapToObj(i -> asPrepare(participants.get(i).request(), causes.get(i), transaction, waits))
                    .toList();
            var answers = waits ? inTurn(requests) : host.prepare(requests);
            var voted = IntStream.range(0, answers.size())
                    .filter(i -> answers.get(i) instanceof EntityAnswer.Prepared)
                    .mapToObj(ids::get)
                    .toList();
            var outdated = voted.size() == ids.size() ? outdatedTotal(participants, answers) : null;
            if (voted.size() == ids.size() && outdated == null) {
                host.beforeCommit(IntStream.range(0, ids.size())
                        .filter(i -> ((EntityAnswer.Prepared) answers.get(i)).changes())
                        .mapToObj(i -> requests.get(i).noun().firstName())
                        .toList());
                // A run that was cancelled while it waited, or whose release is no longer current, does not commit.
                steps.journal().checkpoint();
                return committed(participants, answers);
            }
            steps.journal()
                    .transact(new TransactionMove.Abort(
                            Stream.concat(held.stream(), voted.stream()).toList()));
            reserved.aborted();
            if (outdated != null) {
                ifRefused.run();
                var by = outdated.getKey();
                return refused(
                        by,
                        Code.LOST_UPDATE.id(),
                        conflicts
                                .resolve(by.key(), outdated.getValue(), keysOf(participants))
                                .detail());
            }
            for (int i = 0; i < answers.size(); i++) {
                if (answers.get(i) instanceof EntityAnswer.Refused refused) {
                    ifRefused.run();
                    return refused(participants.get(i), refused, participants);
                }
            }
            if (waits) {
                Contention.pause(host, steps, tries);
            }
        }
    }

    private Map.@Nullable Entry<Participant, Premise> outdatedTotal(
            List<Participant> participants, List<EntityAnswer> votes) {
        for (int i = 0; i < votes.size(); i++) {
            var one = participants.get(i);
            var vote = (EntityAnswer.Prepared) votes.get(i);
            var premise = conflicts.outdatedTotal(
                    one.key(), one.command(), vote.after().version() - (vote.changes() ? 1 : 0));
            if (premise.isPresent()) {
                return Map.entry(one, premise.get());
            }
        }
        return null;
    }

    private static List<EntityKey> keysOf(List<Participant> participants) {
        return participants.stream().map(Participant::key).toList();
    }

    private EntityRequest asPrepare(EntityRequest request, Cause cause, String transaction, boolean waits) {
        var command = new EntityCommand.Prepare(
                request.command(), transaction, ticket.run().shard(), waits);
        return new EntityRequest(
                request.noun(),
                request.id(),
                command,
                request.key(),
                request.first(),
                cause,
                request.depth(),
                request.since(),
                false);
    }

    /** Returns the answers up to the first entity that is not reserved. */
    private List<EntityAnswer> inTurn(List<EntityRequest> requests) {
        var answers = new ArrayList<EntityAnswer>();
        for (var request : requests) {
            answers.addAll(host.prepare(List.of(request)));
            if (!(answers.getLast() instanceof EntityAnswer.Prepared)) {
                break;
            }
        }
        return answers;
    }

    private Outcome committed(List<Participant> participants, List<EntityAnswer> answers) {
        var answer = Json.list();
        var events = new ArrayList<EntityVersion>();
        for (int i = 0; i < answers.size(); i++) {
            var one = participants.get(i);
            var vote = (EntityAnswer.Prepared) answers.get(i);
            long version = vote.after().version();
            answer.add(new CommittedEntity(
                            one.noun().name(),
                            one.id(),
                            version,
                            vote.changes(),
                            Json.of(vote.after().state()))
                    .json());
            if (vote.changes()) {
                events.add(new EntityVersion(one.request().noun().firstName(), one.id(), version));
            }
        }
        prepared = events;
        return new Outcome.Done(answer);
    }

    private Outcome.Refused refused(Participant by, EntityAnswer.Refused refusal, List<Participant> all) {
        var detail = Code.LOST_UPDATE.is(refusal.code())
                ? conflicts
                        .resolve(by.key(), by.expected(), refusal.detail(), keysOf(all))
                        .detail()
                : refusal.detail();
        return refused(by, refusal.code(), detail);
    }

    private Outcome.Refused refused(Participant by, String code, String detail) {
        return isAlone ? new Outcome.Refused(code, detail) : TransactionRefusals.by(by.noun(), by.id(), code, detail);
    }
}

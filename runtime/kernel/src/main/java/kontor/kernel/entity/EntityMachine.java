package kontor.kernel.entity;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import kontor.kernel.entity.EntityInput.Holds;
import kontor.kernel.entity.EntityInput.Step;
import kontor.kernel.entity.UniqueValues.Value;
import kontor.kernel.flow.TransactionRow.PlannedChange;
import kontor.kernel.flow.TransactionRow.Reservation;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.Incarnation;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An entity in memory. It takes one step at a time through up to three phases: looking for an earlier effect of the
 * step, claiming {@linkplain UniqueValues unique values}, writing. Single-threaded, without clock or I/O: the actor and
 * the simulator are its two hosts. Its state changes when a write has its place in the shard's log; answers to other
 * shards and calls of the store wait until the log is durable.
 *
 * <p>A step of a transaction reserves the entity instead of writing. Other steps then wait until the shard reports the transaction's end.
 * A transaction that has reserved it only to read it may add its change with a second step.
 */
public final class EntityMachine {
    /** How often a value is claimed again after another entity has released it, before the write is refused. */
    private static final int CLAIM_ATTEMPTS = 10;

    /** The caller of work that nobody waits for. */
    private static final Object NOBODY = new Object();

    private final NounModel noun;
    private final String id;
    private final EntityWrites writes;
    private final Host host;
    private final EarlierTries attempts;
    private final Leases leases;
    private final StepQueue steps = new StepQueue();

    private final Deque<Holds> questions = new ArrayDeque<>(0);

    private @Nullable Reservation reservation;

    /** Whether the reservation was made before this machine, and so perhaps by another release. */
    private boolean isInherited;

    private EntityInput.@Nullable Commit commit;

    /** When the last reservation ended. */
    private Instant freedAt = Instant.MIN;

    private EntityState state;
    private Phase phase = new Phase.Ready();
    private int releases;
    private boolean stopping;
    private boolean isSpent;

    /** No purge bars the runs that began at this time or later. */
    private Instant unbarred;

    /** Carries out the machine's decisions. Results come back through {@link #handle}, never from within these calls. */
    public interface Host {
        /**
         * Completes when the shard's log is durable up to its current end. A host whose writes are durable when it
         * reports them need not wait.
         */
        default CompletionStage<Void> durable() {
            return CompletableFuture.completedStage(null);
        }

        /** Answers a caller; from any thread. */
        void answer(Object caller, Object answer);

        /** Calls the store, and reports the input that the call completes with. */
        void call(Function<Store, CompletionStage<EntityInput>> call);

        /** Asks another entity {@link Holds}, and reports {@link EntityInput.OwnerAnswered} or {@link EntityInput.Failed}. */
        void askOwner(String owner, Value value);

        /** Appends a write to the log, and reports {@link EntityInput.Written}. */
        void write(Stored stored);

        /** Passes on the messages that a write caused. */
        void publish(Stored stored);

        /**
         * Releases a claim in the background; from any thread. If that fails, the claim is released when another entity
         * wants the value.
         */
        void giveUp(Store.Claim claim);

        /** Returns the leases of the entity's shard; asked once. */
        @ApiStatus.Internal
        default Leases leases() {
            return new Leases(0);
        }

        /** Returns the reservation that the entity has in its shard, or null. */
        default @Nullable Reservation reservation() {
            return null;
        }

        /** Appends a reservation to the log. */
        default void reserve(Reservation reservation) {
            throw new UnsupportedOperationException(getClass().getName() + " takes no part in transactions");
        }

        /** Appends the change of a reservation that had none, unless that has ended meanwhile. */
        @ApiStatus.Internal
        default void extend(Reservation reservation) {
            throw new UnsupportedOperationException(getClass().getName() + " takes no part in transactions");
        }

        /** Tells the shard, behind the messages that it caused, that the change of a reservation has its place in the log. */
        default void applied(Reservation reservation) {
            throw new UnsupportedOperationException(getClass().getName() + " takes no part in transactions");
        }

        /** Reports how long a step of a transaction has waited for the reservations of others; for metrics. */
        default void waited(Duration time) {}

        /** Takes the entity out of memory. */
        void stop();
    }

    private sealed interface Phase {
        record Ready() implements Phase {}

        record LookingUp() implements Phase {}

        /** The values before {@code index} have been claimed. */
        record Claiming(Stored stored, List<Value> values, int index, int attempt) implements Phase {}

        /** Releases are under way. Nothing is claimed or written until they end, so that they cannot delete a new claim. */
        record Releasing(@Nullable Stored next) implements Phase {}

        record Writing(Stored stored) implements Phase {}

        /** The change of a reservation is being written. */
        record Applying(Stored stored, Reservation reservation) implements Phase {}

        record Leaving() implements Phase {}
    }

    /** Creates the machine of an entity from its stored state. */
    public EntityMachine(NounModel noun, String id, EntityState state, EntityWrites writes, Host host) {
        this(noun, id, state, new EarlierTries(state), writes, host);
    }

    /** The same, for a host that knows more about the steps that wrote this state. */
    public EntityMachine(
            NounModel noun, String id, EntityState state, EarlierTries attempts, EntityWrites writes, Host host) {
        this.noun = noun;
        this.id = id;
        this.state = state;
        this.writes = writes;
        this.host = host;
        this.attempts = attempts;
        this.unbarred = state.version() < 2 ? Instant.MIN : Instant.MAX;
        this.leases = host.leases();
        this.reservation = host.reservation();
        this.isInherited = reservation != null;
    }

    /** Handles an input. */
    public void handle(EntityInput input, Instant now) {
        switch (input) {
            case Step step ->
                add(
                        step.request().noun().equals(noun)
                                ? step
                                : new Step(step.request().to(noun), step.caller()),
                        now);
            case EntityInput.Commit decided when isReservedFor(decided.transaction()) -> commit = decided;
            case EntityInput.Unreserve(var transaction) when isReservedFor(transaction) -> unreserve(now);
            case EntityInput.StillReserved _ when reservation != null -> sendBackOverdue(reservation, now);
            case Holds question -> questions.add(question);
            case EntityInput.Stop _ -> stopping = true;
            case EntityInput.Released(var caller, var answer) -> released(caller, answer);
            case EntityInput.LookedUp(var earlier)
            when phase instanceof Phase.LookingUp -> {
                if (earlier == null) {
                    noteUnbarred(steps.element().request().since());
                    decide(now);
                } else {
                    finish(earlier);
                }
            }
            case EntityInput.Claimed(var owner)
            when phase instanceof Phase.Claiming claiming -> claimed(claiming, owner);
            case EntityInput.OwnerAnswered answer
            when phase instanceof Phase.Claiming claiming -> ownerAnswered(claiming, answer);
            case EntityInput.OwnerReserved answer
            when phase instanceof Phase.Claiming claiming -> ownerReserved(claiming, answer);
            case EntityInput.Written _ when phase instanceof Phase.Writing(var stored) -> written(stored);
            case EntityInput.Written _ when phase instanceof Phase.Applying applying -> applied(applying);
            case EntityInput.Failed(var detail) when !(phase instanceof Phase.Leaving) -> finish(unavailable(detail));
            default -> {
                // A result for a machine that was aborted.
            }
        }
        proceed(now);
    }

    private void proceed(Instant now) {
        if (phase instanceof Phase.Leaving) {
            abort("it is leaving memory");
            return;
        }
        // Also while claiming: two entities may be asking each other.
        while (!questions.isEmpty()
                && !(phase instanceof Phase.LookingUp
                        || phase instanceof Phase.Writing
                        || phase instanceof Phase.Applying)) {
            answer(questions.remove());
        }
        if (phase instanceof Phase.Ready && reservation != null && commit != null) {
            apply(reservation, commit, now);
        }
        dropStale(now);
        while (phase instanceof Phase.Ready
                && !steps.isEmpty()
                && (reservation == null || extendsReservation(steps.element()))) {
            begin(steps.element().request(), now);
            dropStale(now);
        }
        if (stopping && phase instanceof Phase.Ready) {
            // Steps cannot wait here for a transaction, because its end is reported only to the next actor.
            abort("it is leaving memory");
            host.stop();
        }
    }

    /** Whether it has purged its entity. The next machine starts from the store, so a purge is never folded with a later write. */
    @ApiStatus.Internal
    public boolean isSpent() {
        return isSpent;
    }

    /** Whether no caller waits for the entity. */
    public boolean isIdle() {
        return phase instanceof Phase.Ready && steps.isEmpty();
    }

    /** Ends the machine: all its callers are told to retry. */
    public void abort(String reason) {
        phase = new Phase.Leaving();
        steps.removeAll(_ -> true).forEach(step -> host.answer(replyTo(step.caller()), unavailable(reason)));
        questions.forEach(question -> host.answer(question.caller(), unavailable(reason)));
        questions.clear();
    }

    private static Object replyTo(Object caller) {
        return switch (caller) {
            case Incarnation.Insider insider -> replyTo(insider.replyTo());
            case Incarnation.Neighbour neighbour -> neighbour.replyTo();
            default -> caller;
        };
    }

    // A refusal waits, too: it may depend on a write that is not durable.
    private void reply(Object caller, Object answer) {
        var neighbour = caller instanceof Incarnation.Insider(var _, Incarnation.Neighbour other) ? other : null;
        if ((caller instanceof Incarnation.Insider && neighbour == null)
                || answer instanceof EntityAnswer.Unavailable
                || answer instanceof EntityAnswer.Stale
                || answer instanceof EntityAnswer.Contended) {
            host.answer(replyTo(caller), answer);
        } else {
            var safe = neighbour == null ? host.durable() : neighbour.mayKnow();
            safe.whenComplete((_, failure) -> host.answer(
                    replyTo(caller), failure == null ? answer : unavailable(String.valueOf(failure.getMessage()))));
        }
    }

    private EntityAnswer unavailable(String reason) {
        return new EntityAnswer.Unavailable(noun.name() + " '" + id + "' is not available: " + reason);
    }

    // --- steps

    private void add(Step step, Instant now) {
        leases.arrived(step.request().sender());
        if (extendsReservation(step)
                && (phase instanceof Phase.Ready || phase instanceof Phase.Releasing(var next) && next == null)) {
            steps.addFirst(step, now);
        } else if (reservation != null && StepQueue.isImpatient(step)) {
            reply(step.caller(), new EntityAnswer.Contended(reservation.transaction()));
        } else if (!refuseIfStale(step, now)) {
            steps.add(step, now);
        }
    }

    // A step that has begun is finished, since no other can overtake it.
    private void dropStale(Instant now) {
        while (phase instanceof Phase.Ready && !steps.isEmpty() && refuseIfStale(steps.element(), now)) {
            steps.remove();
        }
    }

    // A late reservation is never committed.
    private boolean refuseIfStale(Step step, Instant now) {
        var request = step.request();
        var lease = request.command() instanceof EntityCommand.Prepare ? null : leases.refusal(request.sender(), now);
        if (lease != null) {
            reply(step.caller(), new EntityAnswer.Stale(lease));
        }
        return lease != null;
    }

    private void begin(EntityRequest request, Instant now) {
        if (steps.preparing() != null && steps.arrival().isBefore(freedAt)) {
            host.waited(Duration.between(steps.arrival(), freedAt));
        }
        var current = state;
        if (isSpent) {
            finish(unavailable("it has just been purged"));
        } else if (request.command() instanceof EntityCommand.Purge) {
            decide(now);
        } else if (Tombstone.is(state)) {
            lookUp(store -> EarlierEffect.refusalAfterPurge(store, request, current));
        } else if (steps.preparing() == null
                && attempts.mustLook(state, request.key(), request.first(), request.since())) {
            // A transaction that is tried again has had no effect, so it needs no look.
            lookUp(store -> EarlierEffect.find(store, request, current));
        } else if (request.since().isBefore(unbarred) && EarlierEffect.mayHaveReplacedAnother(state, request.since())) {
            lookUp(store -> EarlierEffect.refusalAfterPurge(store, request, current));
        } else {
            decide(now);
        }
    }

    private void noteUnbarred(Instant since) {
        if (!Tombstone.is(state) && since.isBefore(unbarred)) {
            unbarred = since;
        }
    }

    private void lookUp(Function<Store, CompletionStage<Optional<EntityAnswer>>> search) {
        phase = new Phase.LookingUp();
        call(store -> search.apply(store).thenApply(earlier -> new EntityInput.LookedUp(earlier.orElse(null))));
    }

    private void call(Function<Store, CompletionStage<EntityInput>> call) {
        host.call(store -> host.durable()
                .thenCompose(_ -> call.apply(store))
                .exceptionally(failure -> new EntityInput.Failed(String.valueOf(failure.getCause()))));
    }

    private void decide(Instant now) {
        switch (writes.plan(state, steps.element().request(), now)) {
            case EntityWrites.Plan.Answer(EntityAnswer.Done same)
            when steps.preparing() != null -> reserve(null, new EntityAnswer.Prepared(same, false));
            case EntityWrites.Plan.Answer(var answer) -> finish(answer);
            case EntityWrites.Plan.Change(var stored) ->
                claim(new Phase.Claiming(stored, UniqueValues.gained(noun, state, stored.after()), 0, 0));
        }
    }

    /** Continues with a write, or with the next step, once no release is under way. */
    private void afterReleases(@Nullable Stored next) {
        if (releases > 0) {
            phase = new Phase.Releasing(next);
        } else if (next == null) {
            phase = new Phase.Ready();
        } else if (steps.preparing() != null) {
            var request = steps.element().request();
            reserve(
                    Reservations.plan(next, request.depth(), request.since()),
                    new EntityAnswer.Prepared((EntityAnswer.Done) EntityWrites.done(next.after()), true));
        } else {
            phase = new Phase.Writing(next);
            host.write(next);
        }
    }

    private void written(Stored stored) {
        var event = stored.event();
        attempts.applied(event.key(), steps.element().request().first(), event.time());
        become(stored);
        finish(EntityWrites.done(state));
    }

    private void become(Stored stored) {
        state = stored.after();
        isSpent = Tombstone.of(stored.event()) != null;
        host.publish(stored);
        UniqueValues.givenUp(noun, stored.before(), state)
                .forEach(value -> host.durable()
                        .thenRun(() -> host.giveUp(claimOf(value, stored.event().version()))));
    }

    private void finish(EntityAnswer answer) {
        reply(steps.remove().caller(), answer);
        afterReleases(null);
    }

    // --- transactions

    private boolean isReservedFor(String transaction) {
        return reservation != null && reservation.transaction().equals(transaction);
    }

    /** Whether a step brings the change of a transaction that has reserved the entity in order to read it. */
    private boolean extendsReservation(Step step) {
        return reservation != null
                && reservation.change() == null
                && step.request().command() instanceof EntityCommand.Prepare prepare
                && isReservedFor(prepare.transaction());
    }

    private void reserve(@Nullable PlannedChange change, EntityAnswer answer) {
        var step = steps.element();
        var prepare = Objects.requireNonNull(steps.preparing());
        var made = new Reservation(
                prepare.transaction(),
                prepare.coordinator(),
                new EntityVersion(noun.firstName(), id, state.version()),
                step.request().cause(),
                change,
                steps.arrival());
        if (reservation == null) {
            host.reserve(made);
        } else {
            host.extend(made);
        }
        reservation = made;
        isInherited = false;
        finish(answer);
        steps.removeAll(StepQueue::isImpatient)
                .forEach(next -> reply(next.caller(), new EntityAnswer.Contended(made.transaction())));
    }

    private void apply(Reservation reserved, EntityInput.Commit decided, Instant now) {
        if (isInherited) {
            isInherited = false;
            var gained = Reservations.gained(noun, state, reserved);
            if (!gained.isEmpty()) {
                // A release may have made a field unique since the reservation. It is too late to refuse the change.
                settleClaims(gained, Store::claim, NOBODY, true);
                afterReleases(null);
                return;
            }
        }
        commit = null;
        var stored = writes.commit(noun, state, reserved, decided.next(), now);
        if (stored == null) {
            host.applied(reserved);
        } else {
            phase = new Phase.Applying(stored, reserved);
            host.write(stored);
        }
    }

    private void applied(Phase.Applying applying) {
        become(applying.stored());
        host.applied(applying.reservation());
        afterReleases(null);
    }

    private void sendBackOverdue(Reservation ahead, Instant now) {
        if (!steps.isEmpty() && extendsReservation(steps.element())) {
            return;
        }
        steps.removeOverdue(now).forEach(step -> reply(step.caller(), new EntityAnswer.Contended(ahead.transaction())));
    }

    // The claims of a committed change are the entity's own by now.
    private void unreserve(Instant now) {
        freedAt = now;
        var ended = Objects.requireNonNull(reservation);
        sendBackOverdue(ended, now);
        var unused = Reservations.gained(noun, state, ended);
        reservation = null;
        commit = null;
        if (!unused.isEmpty()) {
            release(unused, NOBODY, false);
            afterReleases(null);
        }
    }

    // --- unique values

    private Store.Claim claimOf(Value value, long version) {
        return UniqueValues.claim(noun, id, value, writes.epoch(), version);
    }

    private void claim(Phase.Claiming claiming) {
        if (claiming.index() == claiming.values().size()) {
            afterReleases(claiming.stored());
            return;
        }
        phase = claiming;
        var claim = claimOf(claiming.values().get(claiming.index()), state.version() + 1);
        call(store -> store.claim(claim).thenApply(owner -> new EntityInput.Claimed(owner.orElse(null))));
    }

    private void claimed(Phase.Claiming claiming, @Nullable String owner) {
        if (owner == null) {
            claim(new Phase.Claiming(claiming.stored(), claiming.values(), claiming.index() + 1, 0));
        } else {
            host.askOwner(owner, claiming.values().get(claiming.index()));
        }
    }

    private void ownerAnswered(Phase.Claiming claiming, EntityInput.OwnerAnswered answer) {
        if (!answer.holds() && claiming.attempt() < CLAIM_ATTEMPTS) {
            claim(new Phase.Claiming(claiming.stored(), claiming.values(), claiming.index(), claiming.attempt() + 1));
            return;
        }
        stopClaiming(claiming, taken(claiming, answer.owner()));
    }

    // Waiting here for the other transaction could deadlock, so the caller asks again.
    private void ownerReserved(Phase.Claiming claiming, EntityInput.OwnerReserved answer) {
        var prepare = steps.preparing();
        var isOwn = prepare != null && prepare.transaction().equals(answer.transaction());
        stopClaiming(
                claiming, isOwn ? taken(claiming, answer.owner()) : new EntityAnswer.Contended(answer.transaction()));
    }

    private EntityAnswer taken(Phase.Claiming claiming, String owner) {
        var value = claiming.values().get(claiming.index());
        var personal = writes.model().personal().ofNoun(noun.name());
        return EntityWrites.refused(
                UniqueValues.taken(noun, id, value, owner, personal != null && personal.covers(value.field())));
    }

    private void stopClaiming(Phase.Claiming claiming, EntityAnswer answer) {
        // The run may have claimed the later values, too, before it left the step to this entity.
        var others = new ArrayList<>(claiming.values());
        others.remove(claiming.index());
        release(others, steps.remove().caller(), answer);
        afterReleases(null);
    }

    private void answer(Holds question) {
        var next = switch (phase) {
            case Phase.Claiming claiming -> claiming.stored();
            case Phase.Releasing releasing -> releasing.next();
            default -> null;
        };
        if (holds(state, question)) {
            reply(question.caller(), true);
            return;
        }
        if (next != null && holds(next.after(), question)) {
            var prepare = steps.preparing();
            reply(question.caller(), prepare == null ? true : new EntityAnswer.Contended(prepare.transaction()));
            return;
        }
        if (reservation != null && Reservations.gained(noun, state, reservation).contains(valueOf(question))) {
            reply(question.caller(), new EntityAnswer.Contended(reservation.transaction()));
            return;
        }
        // The claim was left over by a crash.
        release(List.of(question.value()), question.caller(), false);
        if (phase instanceof Phase.Ready) {
            afterReleases(null);
        }
    }

    private boolean holds(EntityState entity, Holds question) {
        return UniqueValues.held(noun, entity).contains(valueOf(question));
    }

    private Value valueOf(Holds question) {
        return new Value(
                Translation.path(noun.shape(), question.value().field()),
                question.value().text());
    }

    private void release(List<Value> values, Object caller, Object answer) {
        settleClaims(values, Store::release, caller, answer);
    }

    private void settleClaims(
            List<Value> values,
            BiFunction<Store, Store.Claim, CompletionStage<?>> operation,
            Object caller,
            Object answer) {
        releases++;
        var claims = values.stream()
                .map(value -> claimOf(value, state.version() + 1))
                .toList();
        host.call(store -> host.durable()
                .thenCompose(_ -> CompletableFuture.allOf(claims.stream()
                        .map(claim -> operation.apply(store, claim).toCompletableFuture())
                        .toArray(CompletableFuture[]::new)))
                .handle((_, failure) -> new EntityInput.Released(
                        caller, failure == null ? answer : unavailable(String.valueOf(failure.getCause())))));
    }

    private void released(Object caller, Object answer) {
        releases--;
        if (!NOBODY.equals(caller)) {
            reply(caller, answer);
        }
        if (phase instanceof Phase.Releasing(var next)) {
            afterReleases(next);
        }
    }
}

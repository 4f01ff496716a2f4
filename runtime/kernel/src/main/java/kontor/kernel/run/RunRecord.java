package kontor.kernel.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.port.Gateway.Operation;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A run as it is stored, without its steps.
 *
 * @param id the run's id
 * @param shard the shard that owns it
 * @param rule the rule's name
 * @param source the source of its message
 * @param message the id of its message
 * @param type the type of its message
 * @param subject its subject
 * @param row the row of an {@code each} that it runs for, null if it is not a row
 * @param state its state
 * @param attempts how many attempts have begun since it was accepted or retried manually. A failure after progress
 *     is counted as the first
 * @param fingerprint the fingerprint of the rule's code that it follows
 * @param startedAt when it was accepted
 * @param endedAt when it ended
 * @param wakeAt when its timer is due. A running run has none, except that it keeps the time of its waking until it has its turn again
 * @param error its last error, until it gets past the place of that error
 * @param result the body's return value
 * @param operations the manual operations on it, oldest first
 * @param release the release whose code it follows
 * @param queued how its previous attempt ended, while it is queued or waits at a gate; otherwise null. Internal to the runtime
 */
public record RunRecord(
        String id,
        int shard,
        String rule,
        String source,
        String message,
        String type,
        String subject,
        @Nullable String row,
        RunState state,
        int attempts,
        String fingerprint,
        Instant startedAt,
        @Nullable Instant endedAt,
        @Nullable Instant wakeAt,
        @Nullable Refused error,
        @Nullable JsonNode result,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OperationRecord> operations,
        RunRelease release,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PreviousAttempt queued) {
    public RunRecord {
        // Runs that earlier releases stored may have no operations or release.
        operations = operations == null ? List.of() : List.copyOf(operations);
        release = release == null ? RunRelease.UNKNOWN : release;
    }

    /** Creates a run that is not queued. */
    public RunRecord(
            String id,
            int shard,
            String rule,
            String source,
            String message,
            String type,
            String subject,
            @Nullable String row,
            RunState state,
            int attempts,
            String fingerprint,
            Instant startedAt,
            @Nullable Instant endedAt,
            @Nullable Instant wakeAt,
            @Nullable Refused error,
            @Nullable JsonNode result,
            List<OperationRecord> operations,
            RunRelease release) {
        this(
                id,
                shard,
                rule,
                source,
                message,
                type,
                subject,
                row,
                state,
                attempts,
                fingerprint,
                startedAt,
                endedAt,
                wakeAt,
                error,
                result,
                operations,
                release,
                null);
    }

    /** Creates a run whose release is not known. */
    public RunRecord(
            String id,
            int shard,
            String rule,
            String source,
            String message,
            String type,
            String subject,
            @Nullable String row,
            RunState state,
            int attempts,
            String fingerprint,
            Instant startedAt,
            @Nullable Instant endedAt,
            @Nullable Instant wakeAt,
            @Nullable Refused error,
            @Nullable JsonNode result,
            List<OperationRecord> operations) {
        this(
                id,
                shard,
                rule,
                source,
                message,
                type,
                subject,
                row,
                state,
                attempts,
                fingerprint,
                startedAt,
                endedAt,
                wakeAt,
                error,
                result,
                operations,
                RunRelease.UNKNOWN);
    }

    /** Creates a run without operations. */
    public RunRecord(
            String id,
            int shard,
            String rule,
            String source,
            String message,
            String type,
            String subject,
            @Nullable String row,
            RunState state,
            int attempts,
            String fingerprint,
            Instant startedAt,
            @Nullable Instant endedAt,
            @Nullable Instant wakeAt,
            @Nullable Refused error,
            @Nullable JsonNode result) {
        this(
                id,
                shard,
                rule,
                source,
                message,
                type,
                subject,
                row,
                state,
                attempts,
                fingerprint,
                startedAt,
                endedAt,
                wakeAt,
                error,
                result,
                List.of());
    }

    /** Returns the run of a message that has just been accepted, at the start of its first attempt. */
    public static RunRecord accepted(
            String id,
            int shard,
            String rule,
            Message message,
            @Nullable String row,
            String fingerprint,
            Instant startedAt,
            RunRelease release) {
        return new RunRecord(
                id,
                shard,
                rule,
                message.source(),
                message.id(),
                message.type(),
                message.subject(),
                row,
                RunState.RUNNING,
                1,
                fingerprint,
                startedAt,
                null,
                null,
                null,
                null,
                List.of(),
                release);
    }

    /** Returns a copy in another state, with these times, error and result. */
    public RunRecord with(
            RunState next,
            @Nullable Instant endedAt,
            @Nullable Instant wakeAt,
            @Nullable Refused error,
            @Nullable JsonNode result) {
        return copy(
                next,
                attempts,
                fingerprint,
                endedAt,
                wakeAt,
                error,
                result,
                operations,
                release,
                next == state ? queued : null);
    }

    /** Returns a copy in a state that has no end time and no timer. */
    public RunRecord in(RunState next) {
        return until(next, null);
    }

    /** Returns a copy that stays in a state until {@code wakeAt}; null sets no timer. */
    public RunRecord until(RunState next, @Nullable Instant wakeAt) {
        return with(next, null, wakeAt, error, result);
    }

    /** Returns a copy that has ended in this state. */
    public RunRecord ended(RunState next, Instant at, @Nullable Refused error, @Nullable JsonNode result) {
        return with(next, at, null, error, result);
    }

    /** Returns a copy with another last error. */
    public RunRecord withError(@Nullable Refused error) {
        return with(state, endedAt, wakeAt, error, result);
    }

    /** Returns a copy at the start of an attempt. */
    public RunRecord starting(int attempts, String fingerprint) {
        return copy(RunState.RUNNING, attempts, fingerprint, null, null, error, null, operations, release, null);
    }

    /** Returns a copy with one more manual operation. */
    public RunRecord operated(OperationRecord operation) {
        var more = new ArrayList<>(operations);
        more.add(operation);
        return copy(state, attempts, fingerprint, endedAt, wakeAt, error, result, more, release, queued);
    }

    /** Returns a copy without its cancellations. */
    public RunRecord uncancelled() {
        return withOperations(operations.stream()
                .filter(one -> one.operation() != Operation.CANCEL)
                .toList());
    }

    /** Returns a copy with other operations. */
    RunRecord withOperations(List<OperationRecord> others) {
        return copy(state, attempts, fingerprint, endedAt, wakeAt, error, result, others, release, queued);
    }

    /** Returns a copy that follows other code. */
    public RunRecord following(RunRelease release, String fingerprint) {
        return copy(state, attempts, fingerprint, endedAt, wakeAt, error, result, operations, release, queued);
    }

    /** Whether it has begun with a guarantee. */
    @ApiStatus.Internal
    public boolean has(Guarantee guarantee) {
        return release.guarantees().has(guarantee);
    }

    /** Returns when it continues by itself. That is later than its timer if it keeps its turn through a long pause. */
    @ApiStatus.Internal
    public @Nullable Instant dueAt() {
        return state == RunState.RETRYING && release.retryAt() != null ? release.retryAt() : timerAt();
    }

    /** Returns a copy that is queued after an attempt that ended in this way; null for one that is not queued. */
    @ApiStatus.Internal
    public RunRecord queuedAfter(@Nullable PreviousAttempt previous) {
        return copy(state, attempts, fingerprint, endedAt, wakeAt, error, result, operations, release, previous);
    }

    /** Returns a copy of a running run for an attempt, with the time since which it has lacked a turn that it had given up. */
    @ApiStatus.Internal
    public RunRecord atAttempt(int attempt, @Nullable Instant lacksTurnSince) {
        return copy(state, attempt, fingerprint, null, lacksTurnSince, error, null, operations, release, queued);
    }

    /** Returns what it is doing. Earlier versions stored no phase: their running runs count as executing, unless a pause or a turn held them. */
    @ApiStatus.Internal
    public RunPhase phase() {
        if (state == RunState.RUNNING && (queued != null || wakeAt != null || awaitsResumption())) {
            return RunPhase.QUEUED;
        }
        if (state == RunState.WAITING && queued != null) {
            return RunPhase.GATED;
        }
        return awaitsParent() ? RunPhase.AWAITING_PARENT : RunPhase.of(state);
    }

    /** Returns how the last attempt of a run that is not in memory has ended. */
    @ApiStatus.Internal
    public PreviousAttempt previousAttempt() {
        if (queued != null) {
            return queued;
        }
        return wasInterrupted() ? PreviousAttempt.INTERRUPTED : PreviousAttempt.FAILED;
    }

    /** Whether the run has given up its turn, and has not got it back, although it is awake. */
    @ApiStatus.Internal
    public boolean lacksTurn() {
        return state == RunState.BLOCKED || (state == RunState.RUNNING && wakeAt != null);
    }

    /** Whether its last attempt has failed because an entity does not exist. */
    @ApiStatus.Internal
    public boolean lacksEntity() {
        return error != null && Code.NO_ENTITY.is(error.code());
    }

    /** Returns when its timer is due; null if it has none. */
    @ApiStatus.Internal
    public @Nullable Instant timerAt() {
        return state == RunState.RUNNING ? null : wakeAt;
    }

    /** Whether an id is the run's subject or its row. */
    @ApiStatus.Internal
    public boolean isAbout(String other) {
        return other.equals(subject) || other.equals(row);
    }

    /** Takes the components that can change during a run's life, and keeps the others. */
    private RunRecord copy(
            RunState state,
            int attempts,
            String fingerprint,
            @Nullable Instant endedAt,
            @Nullable Instant wakeAt,
            @Nullable Refused error,
            @Nullable JsonNode result,
            List<OperationRecord> operations,
            RunRelease release,
            @Nullable PreviousAttempt queued) {
        return new RunRecord(
                id,
                shard,
                rule,
                source,
                message,
                type,
                subject,
                row,
                state,
                attempts,
                fingerprint,
                startedAt,
                endedAt,
                wakeAt,
                error,
                result,
                operations,
                release,
                queued);
    }

    /** Whether its last attempt was interrupted, so that a step may have taken effect without being recorded. */
    public boolean wasInterrupted() {
        if (queued != null) {
            return queued == PreviousAttempt.INTERRUPTED;
        }
        if (error == null || state == RunState.RUNNING) {
            return state == RunState.RUNNING && !awaitsResumption();
        }
        return state == RunState.BLOCKED
                ? Code.CHANGED_DURING_STEP.is(error.code())
                : (state == RunState.RETRYING || state == RunState.FAILED)
                        && (Code.UNREACHABLE.is(error.code()) || Code.TIMED_OUT.is(error.code()));
    }

    /** Returns the caller that cancelled the run; null if it was not cancelled, or the caller is unknown. */
    public @Nullable String cancelledBy() {
        return operations.stream()
                .filter(one -> one.operation() == Operation.CANCEL)
                .map(OperationRecord::by)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether the run was cancelled but has not stopped yet. */
    public boolean isCancelling() {
        return !operations.isEmpty()
                && !state.ended()
                && !pendingCancellations().isEmpty();
    }

    /** Returns the cancellations since the last one whose compensation has begun. */
    List<OperationRecord> pendingCancellations() {
        return operations.reversed().stream()
                .takeWhile(one -> one.undo() != OperationRecord.Undoing.BEGUN)
                .filter(one -> one.operation() == Operation.CANCEL)
                .toList()
                .reversed();
    }

    /** Whether the pause of its rule has stopped the run between two steps, so that it has recorded all its effects. */
    @ApiStatus.Internal
    public boolean awaitsResumption() {
        return state == RunState.RUNNING && error != null && Code.RULE_PAUSED.is(error.code());
    }

    /** Whether the run is a branch or row that has its result, and stays open because its parent may still compensate it. */
    @ApiStatus.Internal
    public boolean awaitsParent() {
        return state == RunState.WAITING && error != null && Code.AWAITS_PARENT.is(error.code());
    }

    /** Whether the run has ended because its person was forgotten. That is no failure, of it or of its parent. */
    public boolean endedWithItsPerson() {
        return state == RunState.REFUSED && error != null && Code.PERSON_FORGOTTEN.is(error.code());
    }
}

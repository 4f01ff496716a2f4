package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.NodePause.Item;
import kontor.kernel.port.NodePause.Kind;
import kontor.kernel.port.NodePause.Origin;
import kontor.kernel.port.NodePause.Repeats;
import kontor.kernel.port.NodePause.Result;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.release.Inventory;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.node.restore.AbandonedList.Row;
import org.jspecify.annotations.Nullable;

/**
 * Compares the runs of an abandoned timeline with those of the restored store, one at a time. It finds the steps that
 * went outside and whose outcome the restored store lacks, and the runs that were cancelled. Blocks.
 */
final class OutsideCalls {
    /** Times only spare the comparison of old runs, so they may be this far off. */
    private static final Duration SLACK = Duration.ofHours(1);

    private static final int PAGE = 500;

    private static final Map<String, Kind> KINDS = Map.of(
            "email.deliver", Kind.MAIL,
            "slack.deliver", Kind.SLACK,
            "stripe.createPaymentIntent", Kind.CHARGE,
            "stripe.refund", Kind.REFUND,
            "stripe.transfer", Kind.TRANSFER,
            "shippo.createShipment", Kind.LABEL,
            "shippo.createReturnLabel", Kind.LABEL,
            "fetch.fetch", Kind.FETCH,
            "webhooks.post", Kind.WEBHOOK);

    /** The connectors and operations that change nothing outside, unless {@link #KINDS} has them. Any other is listed. */
    private static final Set<String> HARMLESS = Set.of(
            "ai",
            "keys",
            "templates",
            "rates",
            "webhooks",
            "email.compose",
            "email.link",
            "slack.compose",
            "stripe.accountStatus",
            "stripe." + StripeCheckout.ADDRESS,
            "stripe." + StripeCheckout.LIST,
            "stripe." + StripeRecords.DISPUTE,
            "stripe." + StripeRecords.DISPUTES,
            "stripe." + StripeRecords.CHECKOUTS,
            "stripe." + StripeRecords.REFUNDS,
            "stripe." + StripeRecords.REVERSALS,
            "stripe.hasPaymentMethod",
            "stripe.paymentStatus",
            "stripe.refundStatus");

    private final Store restored;
    private final Store abandoned;
    private final Consumer<Row> found;
    private final Origins origins;
    private final Details details = new Details();

    OutsideCalls(Store restored, Store abandoned, Consumer<Row> found) {
        this.restored = restored;
        this.abandoned = abandoned;
        this.found = found;
        this.origins = new Origins(restored, abandoned);
    }

    /** Compares the runs in a state, or all, that had not ended well before a moment; newest first. */
    void compare(@Nullable RunState state, Instant moment) {
        var from = moment.minus(SLACK);
        Inventory.paged(cursor -> await(abandoned.runs(state, null, PAGE, cursor)))
                .filter(run -> run.endedAt() == null || !run.endedAt().isBefore(from))
                .forEach(run -> await(abandoned.run(run.id())).ifPresent(this::compare));
    }

    private void compare(RunWithSteps later) {
        var outside =
                later.steps().stream().filter(step -> kindOf(step) != null).toList();
        var isCancelled =
                later.run().state() == RunState.CANCELLED || later.run().isCancelling();
        if (outside.isEmpty() && !isCancelled) {
            return;
        }
        var before = await(restored.run(later.run().id())).orElse(null);
        if (isCancelled && before != null && isOpen(before.run())) {
            found.accept(cancelled(later.run()));
        }
        var known = (before == null ? List.<StepRecord>of() : before.steps())
                .stream().collect(Collectors.toMap(StepRecord::index, step -> step));
        var wasRunning = before != null && before.run().state() == RunState.RUNNING;
        outside.reversed().stream()
                .filter(step -> isNew(step, known.get(step.index()), wasRunning))
                .forEach(step -> found.accept(called(later, step)));
    }

    private static boolean isOpen(RunRecord run) {
        return !run.state().ended() && !run.isCancelling();
    }

    // An attempt that was under way at the restored moment counts, even if nothing more is known of it.
    private static boolean isNew(StepRecord step, @Nullable StepRecord known, boolean wasRunning) {
        return known == null
                || !known.startedAt().equals(step.startedAt())
                || known.attempts() != step.attempts()
                || (known.outcome() == null && (wasRunning || step.outcome() != null));
    }

    private static @Nullable Kind kindOf(StepRecord step) {
        var target = step.target();
        return switch (StepKind.of(step)) {
            case STEP -> Kind.STEP;
            case SQL -> Kind.SQL;
            case CALL -> {
                var connector = target.substring(0, Math.max(0, target.indexOf('.')));
                var isHarmless = HARMLESS.contains(connector) || HARMLESS.contains(target);
                yield KINDS.containsKey(target) ? KINDS.get(target) : isHarmless ? null : Kind.CALL;
            }
            default -> null;
        };
    }

    private Row called(RunWithSteps run, StepRecord step) {
        var kind = Objects.requireNonNull(kindOf(step));
        var source = kind == Kind.WEBHOOK ? origins.ofWebhook(run, step.request()) : origins.of(run);
        var result = switch (step.outcome()) {
            case Outcome.Done _ -> Result.DONE;
            case Outcome.Refused _ -> Result.REFUSED;
            case null -> Result.UNKNOWN;
        };
        var item = new Item(
                kind,
                Objects.requireNonNullElse(step.endedAt(), step.startedAt()),
                step.target(),
                result,
                run.run().id(),
                run.run().rule(),
                null,
                source.repeats(),
                source.origin());
        var answer = step.outcome() instanceof Outcome.Done(var value) ? details.ofAnswer(value) : null;
        return new Row(item, details.ofRequest(step.request()), answer);
    }

    private static Row cancelled(RunRecord run) {
        var origin = new Origin(run.id(), run.rule(), run.subject(), null);
        var item = new Item(
                Kind.RUN, run.endedAt(), run.id(), Result.CANCELLED, run.id(), run.rule(), null, Repeats.BACK, origin);
        return new Row(item, null, null);
    }
}

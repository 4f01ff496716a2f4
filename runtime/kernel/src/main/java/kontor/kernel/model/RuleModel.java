package kontor.kernel.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.message.Message;
import kontor.kernel.schedule.Cron;
import kontor.sdk.Missed;
import kontor.sdk.Retry;
import kontor.sdk.Rule.Guarantee;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The runtime model of a rule.
 *
 * @param name the field's path, such as {@code AcmeAnalytics.Lifecycle.signup}
 * @param business the business it belongs to
 * @param listens the messages or ticks that start it
 * @param options its retries, timeout and turns
 * @param fingerprint the fingerprint of its code
 * @param when the test that a message must pass to start a run
 * @param body its body, which returns the run's result
 * @param flow the gates that its runs pass
 */
public record RuleModel(
        String name,
        String business,
        Listens listens,
        Options options,
        String fingerprint,
        When when,
        Body body,
        FlowControl flow) {
    /** A rule without flow control. */
    public RuleModel(
            String name, String business, Listens listens, Options options, String fingerprint, When when, Body body) {
        this(name, business, listens, options, fingerprint, when, body, FlowControl.NONE);
    }

    /** The messages or ticks that start a rule. */
    public sealed interface Listens {
        /** Messages of a type; {@code answers} marks the one rule that carries out a command or action. */
        record To(String type, boolean answers) implements Listens {}

        /** The messages of a noun, or all messages if the noun is null. */
        record ToAny(@Nullable String noun) implements Listens {}

        /** The ticks of a schedule. */
        record Ticks(Cron cron, Missed missed, boolean overlap) implements Listens {}
    }

    /**
     * The options of a rule.
     *
     * @param inOrder whether a run that waits for a retry keeps its turn
     * @param guarantees those of its new runs. Internal to the runtime
     * @param declined those that its author has turned off. Internal to the runtime
     */
    public record Options(
            Retry retry,
            @Nullable Duration timeout,
            boolean parallel,
            boolean inOrder,

            @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Guarantees.Absent.class)
            Guarantees guarantees,

            @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Guarantees.Absent.class)
            Guarantees declined) {
        public Options {
            // Empty sets are not stored.
            guarantees = guarantees == null ? Guarantees.NONE : guarantees;
            declined = declined == null ? Guarantees.NONE : declined;
        }

        /** Creates options without guarantees. */
        public Options(Retry retry, @Nullable Duration timeout, boolean parallel, boolean inOrder) {
            this(retry, timeout, parallel, inOrder, Guarantees.NONE, Guarantees.NONE);
        }

        /** Creates options under which a run that waits for a retry lets others pass. */
        public Options(Retry retry, @Nullable Duration timeout, boolean parallel) {
            this(retry, timeout, parallel, false);
        }
    }

    /** Tests a message. */
    @FunctionalInterface
    public interface When {
        boolean test(Message message);
    }

    /** Runs the author's body with the message's payload. */
    @FunctionalInterface
    public interface Body {
        JsonNode run(Message message) throws Exception;
    }

    /** Returns whether this is the rule that carries out a command or action. */
    public boolean answers() {
        return listens instanceof Listens.To to && to.answers();
    }

    @ApiStatus.Internal
    public boolean has(Guarantee guarantee) {
        return options.guarantees().has(guarantee);
    }

    /** Whether it has a guarantee, or has turned it off. */
    @ApiStatus.Internal
    public boolean hasChosen(Guarantee guarantee) {
        return has(guarantee) || options.declined().has(guarantee);
    }

    /** Whether its runs take turns with those of the business's other rules. */
    @ApiStatus.Internal
    public boolean sharesTurns() {
        return has(Guarantee.SUBJECT_ORDER) && !hasOwnOrder();
    }

    /** Whether its options say in which order it handles a subject's messages. */
    @ApiStatus.Internal
    public boolean hasOwnOrder() {
        return options.parallel()
                || flow.collect() != null
                || flow.turnKey() != null
                || flow.openRuns().areJoined()
                || isThrottled();
    }

    @ApiStatus.Internal
    public boolean isThrottled() {
        for (var limit : flow.limits()) {
            if (limit.period() != null) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a run keeps its turn through retries and commands. The messages collected for a key must arrive in order, or an
     * old edit would overwrite a newer one.
     */
    public boolean keepsOrder() {
        return options.inOrder() || flow.collect() != null;
    }
}

package kontor.kernel.run.agent;

import java.util.List;
import java.util.function.Predicate;
import kontor.kernel.model.Json;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.agent.AgentTool.Stopped;
import kontor.kernel.run.replay.RunJournal;
import kontor.kernel.run.replay.Values;
import kontor.sdk.Decision;
import kontor.sdk.Do;
import kontor.sdk.KontorException;
import kontor.sdk.Question;
import kontor.sdk.spi.AgentPlan;
import kontor.sdk.spi.AgentPlan.Approval;
import kontor.sdk.spi.AgentPlan.Guard;
import kontor.sdk.spi.AgentPlan.Restriction;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Verb;
import org.jspecify.annotations.Nullable;

/** The tests and approvals that the calls of one tool need. All tests come first, so that nobody is asked in vain. */
final class ToolConsent {
    private final Verb<?> verb;
    private final SentMessages sent;
    private final RunJournal journal;
    private final List<Restriction> restrictions;

    /** A model could get round a person's no with smaller calls that need no approval, so it holds for the whole question. */
    private @Nullable Stopped rejection;

    ToolConsent(Verb<?> verb, AgentPlan plan, SentMessages sent, RunJournal journal) {
        this.sent = sent;
        this.journal = journal;
        this.verb = verb;
        this.restrictions = plan.all(Restriction.class).stream()
                .filter(one -> one.tool().name().equals(verb.name()))
                .toList();
        for (var restriction : restrictions) {
            if (restriction instanceof Approval<?> approval
                    && !approval.question().outcomes().contains("approved")) {
                throw AgentTool.misuse("asks about " + verb.name() + " with the outcomes "
                        + approval.question().outcomes() + ", of which none approves; use Question.approval(...)");
            }
        }
    }

    /** Returns why a call may not be carried out, or null if it may. */
    @Nullable
    Stopped objection(Object payload) {
        var stopped = rejection == null ? failedTest(payload) : rejection;
        for (var restriction : restrictions) {
            if (stopped == null && restriction instanceof Approval<?> approval && applies(approval, payload)) {
                var decision = Do.user.decide(showing(approval.question(), payload));
                rejection = decision.approved() ? null : rejected(decision);
                // The rows that the tests have read may have changed during the wait.
                sent.await();
                stopped = rejection == null ? failedTest(payload) : rejection;
            }
        }
        return stopped;
    }

    private @Nullable Stopped failedTest(Object payload) {
        for (var restriction : restrictions) {
            int before = journal.next();
            if (restriction instanceof Guard<?> guard && !allows(guard, payload)) {
                return new Stopped(Code.AGENT_CALL_FORBIDDEN, guard.otherwise());
            }
            if (mayBeOutdated(before)) {
                return new Stopped(
                        Code.AGENT_CALL_FORBIDDEN,
                        "an earlier call has not been carried out yet, so this one cannot be checked; do not repeat either");
            }
        }
        return null;
    }

    /** Whether a test that began at this step has read data which an earlier call has yet to change. */
    private boolean mayBeOutdated(int before) {
        return journal.next() > before && sent.isPendingFor(verb.name());
    }

    private static <P> boolean allows(Guard<P> guard, Object payload) {
        return passes(guard.test(), guard.tool().payload().cast(payload), false);
    }

    private <P> boolean applies(Approval<P> approval, Object payload) {
        int before = journal.next();
        return passes(approval.when(), approval.tool().payload().cast(payload), true) || mayBeOutdated(before);
    }

    // The model chooses the ids that a test looks up, so a refusal there is no fault of the rule.
    private static <P> boolean passes(Predicate<P> test, P payload, boolean ifRefused) {
        try {
            return test.test(payload);
        } catch (KontorException e) {
            if (Refusals.isAnswer(e.code(), true)) {
                return ifRefused;
            }
            throw e;
        }
    }

    private static Question showing(Question question, Object payload) {
        var shown = question;
        for (var argument : Values.map(Json.of(payload)).entrySet()) {
            shown = argument.getValue() == null ? shown : shown.showing(argument.getKey(), argument.getValue());
        }
        return shown;
    }

    private Stopped rejected(Decision decision) {
        var why = decision.expired()
                ? "nobody has approved " + verb.name() + " in time"
                : "a person has not approved " + verb.name()
                        + (decision.reason() == null ? "" : " (" + decision.reason() + ")");
        return new Stopped(Code.AGENT_CALL_REJECTED, why + "; do not call it again for this question");
    }
}

package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.personal.RunPersons;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.Trial;
import kontor.kernel.webhook.ForwardRule;
import org.jspecify.annotations.Nullable;

/** Follows personal data through one attempt. It does nothing if no vocabulary has any. */
public final class PersonalSteps {
    private final RunHost host;
    private final PersonalData data;
    private final @Nullable RunPersons persons;
    private final Outcome.@Nullable Refused erasure;

    PersonalSteps(Ticket ticket, EachLevels levels, RunHost host) {
        this.host = host;
        this.data = host.model().personal();
        if (data.isEmpty()) {
            this.persons = null;
            this.erasure = null;
            return;
        }
        var steps =
                Stream.concat(levels.prefix().stream(), ticket.steps().stream()).toList();
        var seen = new RunPersons(data);
        var readsMessage = ForwardRule.readsData(ticket.run());
        if (readsMessage) {
            seen.see(levels.message());
        }
        steps.forEach(seen::see);
        this.persons = seen;
        this.erasure = BatchSteps.canLineUpAgain(ticket)
                ? null
                : erasure(
                        ticket,
                        readsMessage ? levels.message() : levels.message().identifiedBy(""),
                        steps,
                        seen);
    }

    private Outcome.@Nullable Refused erasure(Ticket ticket, Message message, List<StepRecord> steps, RunPersons seen) {
        var current = BatchSteps.current(steps);
        var error = Erasure.ofRun(message, current, seen);
        var own = ticket.steps();
        var hasLostRow = own.stream()
                .anyMatch(step -> StepKind.ROW.is(step) && step.hash().equals(Erasure.HASH));
        // The persons that its parent has seen are no work of this row.
        return error != null && hasLostRow ? Erasure.ofRun(message, own, new RunPersons(data)) : error;
    }

    /** Ends a run whose record has lost a person's data. In that case it never returns. */
    public void requireRecord(@Nullable Trial trial) {
        if (erasure != null) {
            if (trial != null) {
                // No code is to blame, so a deployment's check must not report it.
                trial.fits();
            }
            host.finish(RunHost.Progress.NONE, new RunHost.End.Stopped(erasure.code(), erasure.detail()));
        }
    }

    void see(StepRecord step) {
        if (persons != null) {
            persons.see(step);
        }
    }

    Outcome answered(String type, Outcome outcome) {
        if (persons != null && outcome instanceof Outcome.Done(var answer)) {
            persons.seeAnswer(type, answer);
        }
        return outcome;
    }

    /** Adds to the result of a branch whose values it quotes: its parent may not have seen these persons. */
    public JsonNode withQuotations(ObjectNode result) {
        return persons == null ? result : persons.withQuotations(result);
    }

    /** Returns the persons from whom a value may be derived. */
    public Set<String> behind(JsonNode value) {
        return persons == null ? Set.of() : persons.behind(value);
    }

    /** Returns the cause of a message, with the persons whose values were copied into it. */
    public Cause ofMessage(Cause cause, String type, JsonNode payload) {
        return persons == null ? cause : cause.about(persons.ofPayload(type, payload));
    }

    /** Like {@link #ofMessage}, for a write. Authors mark the fields of their own nouns. */
    public Cause ofWrite(Cause cause, NounModel noun, EntityCommand command) {
        return persons == null || !PersonalData.holdsCopies(noun)
                ? cause
                : cause.about(persons.behind(Json.of(command)));
    }

    /** Returns the refusal of a write with values of a forgotten person, which could not be stored; null for any other write. */
    public Outcome.@Nullable Refused refusalOf(NounModel noun, String id, EntityCommand command) {
        var isForgotten = data.personsWritten(noun, id, command).stream()
                .anyMatch(person -> host.await(host.isForgotten(person)));
        return isForgotten ? Erasure.ofWrite(noun, id) : null;
    }
}

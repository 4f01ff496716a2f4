package kontor.testkit.virtual;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.function.Consumer;
import kontor.kernel.message.Message;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.Precedent;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.Ticket;
import org.jetbrains.annotations.ApiStatus;

/** The outside world, behind all connectors. */
@FunctionalInterface
public interface Outside {
    /** Carries out an operation, as {@link kontor.kernel.port.Connector#call} does. */
    JsonNode call(Witness.Call call) throws Exception;

    /** Executes a business's own code, or something in its place. The call's connector is the kind of the step. */
    default OwnCode.Ending execute(Witness.Call call, OwnCode code) {
        return code.execute();
    }

    /** The settings, secrets and resources. */
    default Provisions provisions() {
        return Provisions.none();
    }

    /** Returns the world as one attempt of a run meets it. */
    default Outside of(Ticket ticket) {
        return this;
    }

    /** The run that such an attempt follows. */
    default Precedent precedent() {
        return Precedent.NONE;
    }

    /** The same, for a precedent that may hold the attempt for some virtual time while other runs go on. */
    default Precedent precedent(Consumer<Duration> delay) {
        return precedent();
    }

    /** How long a delayed message that is overdue takes to be sent. A node reads it from the store, while other overdue work goes on. */
    @ApiStatus.Internal
    default Duration readTime(Message overdue) {
        return Duration.ZERO;
    }

    /** Returns a new run, or the same with the id and the start of a run that has really happened. */
    default RunRecord named(RunRecord run, Message message) {
        return run;
    }
}

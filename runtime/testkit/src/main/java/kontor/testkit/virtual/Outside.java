package kontor.testkit.virtual;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.Provisions;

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
}

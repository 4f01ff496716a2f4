package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import kontor.kernel.provision.Configured;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The data sources of a node or a rehearsal. */
@FunctionalInterface
public interface Databases {
    Databases NONE = call -> {
        throw new KontorException(
                Code.NOT_CONFIGURED, Configured.DATA_SOURCE.missing(call.step().source(), List.of()));
    };

    /** Returns the limit for a step without one of its own; null if the data source has none. */
    default @Nullable Duration timeout(String source) {
        return null;
    }

    /** Makes an attempt, on the thread of its body, and returns the step's result. */
    JsonNode execute(SqlCall call) throws Exception;
}

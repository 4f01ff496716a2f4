package kontor.ingress.bodies;

import java.time.Instant;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/** A manual operation on a run, a schedule or a key. */
@Schema(name = "Operation", value = "A manual operation")
public record OperationView(String operation, @Nullable String by, String at) {
    public static OperationView of(String operation, @Nullable String by, Instant at) {
        return new OperationView(operation, by, TimeText.of(at));
    }
}

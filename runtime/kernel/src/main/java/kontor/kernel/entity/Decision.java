package kontor.kernel.entity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.kernel.model.Problem;
import kontor.sdk.spi.Code;

/** An entity's decision about a command. */
public sealed interface Decision {
    /** An event happens. */
    record Happens(EntityEvent event, EntityState after) implements Decision {}

    /** Nothing changes: all fields already have the requested values. */
    record Unchanged(ObjectNode state, long version) implements Decision {}

    /**
     * The command is refused.
     *
     * @param code KON-2404 the entity does not exist, KON-2409 it exists, KON-2410 it was deleted, KON-2412 another
     *     version, KON-2422 the change does not fit
     * @param detail the given and the expected value, and the remedy
     * @param problems the values that do not fit, with pointers relative to the entity
     */
    record Refused(String code, String detail, List<Problem> problems) implements Decision {
        public Refused(Code code, String detail, List<Problem> problems) {
            this(code.id(), detail, problems);
        }
    }
}

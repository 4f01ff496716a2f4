package kontor.node.whatif;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.kernel.model.NounModel;
import org.jspecify.annotations.Nullable;

/**
 * A row that differs at the end of a backtest.
 *
 * @param values all its fields as they would be; null if it would not exist
 * @param fields the fields that differ
 * @param version the version in production with which it was compared; 0 if it never existed there
 */
public record Correction(
        NounModel noun, String id, @Nullable ObjectNode values, List<String> fields, Caveat caveat, long version) {
    /** A correction of a row that never existed in production. */
    public Correction(NounModel noun, String id, @Nullable ObjectNode values, List<String> fields, Caveat caveat) {
        this(noun, id, values, fields, caveat, 0);
    }

    /** The reasons to look twice before a row is imported. */
    public enum Caveat {
        NONE,
        /** Somebody has changed it manually since it first differed, or anything has after the period. */
        CHANGED,
        /** It may rest on an answer that was made up, or on the result of a step that could not be compared. */
        ASSUMED
    }
}

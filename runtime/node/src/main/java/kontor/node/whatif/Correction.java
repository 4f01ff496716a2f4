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
 * @param isTouched whether somebody has changed it manually since it first differed, or anything has after the period
 */
public record Correction(
        NounModel noun, String id, @Nullable ObjectNode values, List<String> fields, boolean isTouched) {}

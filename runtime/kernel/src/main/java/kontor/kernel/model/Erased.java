package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;

/** The placeholders that a store puts in place of a forgotten person's data. Internal. */
public final class Erased {
    /** The hash of a message or step that has lost some of its data. */
    public static final String HASH = "forgotten";

    /** The placeholder for a string that cannot be null. */
    public static final String TEXT = "[forgotten]";

    /** The member of a stored row that lists its fields with erased values, and {@code id} if the row is that of an erased person. */
    public static final String FIELDS = "$erased";

    private Erased() {}

    /** Returns whether a value is the placeholder for erased data that cannot be null: {@link #TEXT}, 0, false or an empty collection. */
    public static boolean isBlank(JsonNode value) {
        return TEXT.equals(value.textValue())
                || (value.isContainerNode() && value.isEmpty())
                || (value.isBoolean() && !value.booleanValue())
                || (value.isNumber() && value.decimalValue().signum() == 0);
    }
}

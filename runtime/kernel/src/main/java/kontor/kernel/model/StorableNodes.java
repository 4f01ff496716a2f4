package kontor.kernel.model;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.math.BigDecimal;
import kontor.kernel.text.NumberText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Creates only nodes that a store returns unchanged. Decimals are exact, and those that expand enormously are refused
 * ({@code 1e999999999} has a billion digits). An unpaired surrogate, which UTF-8 cannot encode, becomes U+FFFD.
 */
final class StorableNodes extends JsonNodeFactory {
    private static final long serialVersionUID = 1L;
    private static final int MAX_DIGITS = NumberText.MOST_DIGITS;

    StorableNodes() {
        super(true);
    }

    @Override
    public TextNode textNode(@Nullable String text) {
        return super.textNode(text == null ? null : HalfCharacters.replaced(text));
    }

    @Override
    public ValueNode numberNode(BigDecimal value) {
        if (Math.abs((long) value.scale()) > MAX_DIGITS || value.precision() > MAX_DIGITS) {
            throw new KontorException(
                    Code.MALFORMED_REQUEST,
                    "a number has more than " + MAX_DIGITS + " digits; use fewer digits, or write it as text");
        }
        return super.numberNode(value);
    }
}

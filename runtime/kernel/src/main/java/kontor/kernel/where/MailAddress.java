package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import kontor.kernel.text.AsciiCase;
import org.jetbrains.annotations.ApiStatus;

/**
 * An operand of {@code EQ}, or of {@code CONTAINS} on a list, that matches in any case of its ASCII letters. It is not an operator or a kind
 * of filter, because programs switch over those. A store that does not know it compares exactly, and so finds no foreign row.
 */
@ApiStatus.Internal
public final class MailAddress extends TextNode {
    private static final long serialVersionUID = 1;

    public MailAddress(String address) {
        super(address);
    }

    boolean matches(JsonNode given) {
        return given.isTextual() && AsciiCase.lower(given.textValue()).equals(AsciiCase.lower(textValue()));
    }
}

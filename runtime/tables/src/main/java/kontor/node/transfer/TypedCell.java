package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import kontor.kernel.model.Shape;
import org.jspecify.annotations.Nullable;

/**
 * A cell whose type the file states, such as a workbook's number or date. Its text is the value in a plain form, with
 * a decimal point or in ISO 8601, whatever the options say about cells of text.
 */
abstract class TypedCell extends TextNode {
    private static final long serialVersionUID = 1L;

    TypedCell(String text) {
        super(text);
    }

    /**
     * Returns the cell as a file of JSON would hold it for a field of this type: a number, a boolean, or text such as
     * a date in ISO 8601. Throws {@link CellFormatException} if it has no exact value of that type.
     */
    abstract JsonNode as(Shape shape);

    /** Returns the currency that the cell's format shows, such as {@code €} or {@code CHF}, or null. */
    abstract @Nullable String currency();
}

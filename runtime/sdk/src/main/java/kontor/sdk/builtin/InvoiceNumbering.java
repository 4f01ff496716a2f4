package kontor.sdk.builtin;

import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a series of invoices. It is created with the first invoice. To continue the numbers of another
 * program, create it before.
 *
 * @param id the series, such as {@code 2026}
 * @param last the last number that was given
 * @param format the form of its references: a text with the series' name and a row of {@code #}, which the number fills with leading zeros.
 *     {@code RE-#####} gives {@code RE-00042}
 */
@Noun
public record InvoiceNumbering(
        String id, @AtLeast(0) long last, @Nullable String format) {
    /** Creates a series whose references have the form {@code SERIES-NUMBER}. */
    public InvoiceNumbering(String id, long last) {
        this(id, last, null);
    }
}

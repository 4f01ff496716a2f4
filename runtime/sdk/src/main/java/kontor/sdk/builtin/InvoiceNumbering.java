package kontor.sdk.builtin;

import kontor.sdk.AtLeast;
import kontor.sdk.Noun;

/**
 * The progress of a series of invoices. It is created with the first invoice. To continue the numbers of another
 * program, create it before.
 *
 * @param id the series, such as {@code 2026}
 * @param last the last number that was given
 */
@Noun
public record InvoiceNumbering(String id, @AtLeast(0) long last) {}

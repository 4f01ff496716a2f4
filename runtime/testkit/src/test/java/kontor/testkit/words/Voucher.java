package kontor.testkit.words;

import kontor.sdk.Noun;
import kontor.sdk.StoredFile;

/** A guest's document, with a note that the guest has written. */
@Noun
public record Voucher(String id, String guest, StoredFile scan, String note) {}

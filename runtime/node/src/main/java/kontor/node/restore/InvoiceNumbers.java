package kontor.node.restore;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.node.release.DeployedModel;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.store.journal.JournalStore;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;

/**
 * Reserves in a restored store the invoice numbers that abandoned timelines have issued. A series is an entity, which only a node can
 * write, so the numbers wait in the journal for {@link RaisedSeries}. All calls block.
 */
public final class InvoiceNumbers {
    private static final int MAX_SHOWN = 20;

    private final JournalStore store;
    private final JournalDocument<Reserved> document;

    /** Has the last number that each series must still be raised to. */
    record Reserved(Map<String, Long> series) {}

    public InvoiceNumbers(JournalStore store) {
        this.store = store;
        this.document = new JournalDocument<>(
                store.plain(), JournalName.INVOICE_NUMBERS.text(), Reserved.class, new Reserved(Map.of()));
    }

    /** Reserves the numbers that another state of the store has issued or reserved, and this one has not. Returns the lines to print. */
    public List<String> reserveThoseOf(JournalStore abandoned) {
        var other = new InvoiceNumbers(abandoned);
        var known = new TreeMap<String, Long>();
        var lines = new ArrayList<String>();
        try {
            known.putAll(other.reserved());
            other.addIssued(known);
        } catch (KontorException e) {
            // Its damage may be the reason for the restore.
            lines.add("Some invoice numbers of an abandoned timeline cannot be read, and may be given again: " + e);
        }
        var own = issued();
        known.entrySet().removeIf(series -> series.getValue() <= own.getOrDefault(series.getKey(), 0L));
        document.update(before -> {
            var next = new TreeMap<>(before.series());
            known.forEach((series, last) -> next.merge(series, last, Math::max));
            return new Reserved(next);
        });
        return lines;
    }

    Map<String, Long> reserved() {
        return new TreeMap<>(document.read().series());
    }

    /** Records that the series have been raised. An operator may lower them again. */
    void release() {
        document.update(_ -> new Reserved(Map.of()));
    }

    private Map<String, Long> issued() {
        var last = new TreeMap<String, Long>();
        addIssued(last);
        return last;
    }

    // A series lags behind its invoices for a moment, and stays ahead of those that were deleted.
    private void addIssued(Map<String, Long> last) {
        if (!DeployedModel.declares(store, $.InvoiceNumbering.name())) {
            Withdrawals.rows(store, $.InvoiceNumbering.name())
                    .forEach(row -> note(last, row.path("id"), row.path("last")));
            Withdrawals.rows(store, $.Invoice.name())
                    .forEach(row -> note(last, row.path("series"), row.path("number")));
        }
    }

    private static void note(Map<String, Long> last, JsonNode series, JsonNode number) {
        if (series.isTextual() && number.asLong() > 0) {
            last.merge(series.asText(), number.asLong(), Math::max);
        }
    }

    /** Says how each series continues. Returns nothing for a store without numbered invoices. */
    List<String> lines() {
        var own = issued();
        var reserved = reserved();
        var series = new ArrayList<String>();
        reserved.forEach((name, last) -> series.add(skipping(name, own.getOrDefault(name, 0L) + 1, last)));
        own.keySet().removeAll(reserved.keySet());
        own.forEach((name, last) -> series.add("  " + name + " continues with " + name + "-" + (last + 1)));
        if (series.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("Invoice numbers:"));
        lines.addAll(series.subList(0, Math.min(series.size(), MAX_SHOWN)));
        if (series.size() > MAX_SHOWN) {
            lines.add("  and " + (series.size() - MAX_SHOWN) + " more series");
        }
        lines.add("If invoices were issued after the backup's end, raise their series before you resume; see"
                + " docs/backup.md#ids-and-invoice-numbers");
        return lines;
    }

    private static String skipping(String series, long first, long last) {
        var skipped = series + "-" + first + (first < last ? " to " + series + "-" + last : "");
        return "  " + series + " continues with " + series + "-" + (last + 1) + ", and skips " + skipped
                + ", which an abandoned timeline has used. The restored store lacks those invoices";
    }
}

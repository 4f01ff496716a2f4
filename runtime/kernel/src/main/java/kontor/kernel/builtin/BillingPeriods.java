package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Invoice.Details;
import kontor.sdk.builtin.Invoice.Item;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/** Creates invoices, so that an account has one valid invoice for each billing period. */
final class BillingPeriods {
    private BillingPeriods() {}

    static Invoice invoice(Invoice.Create wanted) {
        var first = wanted.period() == null ? newId() : firstId(wanted.account(), wanted.period());
        var id = first;
        var known = db.find($.Invoice, id);
        for (int number = 2; known.filter(BillingPeriods::isWithdrawn).isPresent(); number++) {
            id = first + "~" + number;
            known = db.find($.Invoice, id);
        }
        // An earlier release neither stored roundTo nor looked further. The second read tells the replays of its runs
        // from newer ones.
        boolean isCurrent = (wanted.roundTo() != null || wanted.period() != null)
                && known.isEmpty()
                && Run.current().mayFind();
        known = isCurrent ? db.find($.Invoice, id) : known;
        if (isCurrent && known.isEmpty() && wanted.period() != null) {
            known = replacement(first, wanted.account(), wanted.period());
        }
        var draft = Invoicing.invoice(id, wanted, isCurrent);
        // A request that comes at the same time may get its number first.
        var stored = known.orElseGet(() -> Numbering.store(draft, wanted.series(), wanted.numberFormat()));
        var difference = difference(stored, draft, wanted.series());
        if (difference != null) {
            throw refuse("the account " + stored.account() + " has the invoice " + stored.id() + " of "
                    + Amounts.text(stored.amount(), stored.currency()) + " for the period " + stored.period()
                    + ", and this request has " + difference
                    + "; void that invoice or credit it in full, or name another period");
        }
        return stored;
    }

    /** Returns the valid invoice of a period under another id: a replacement whose predecessor was deleted, or an imported one. */
    private static Optional<Invoice> replacement(String first, String account, String period) {
        return db.list($.Invoice, where($.Invoice.account.is(account), $.Invoice.period.is(period))).stream()
                .filter(invoice ->
                        !isWithdrawn(invoice) && (invoice.id().startsWith(first + "~") || BALANCES.applies()))
                .findFirst();
    }

    private static String firstId(String account, String period) {
        if (period.isBlank() || period.indexOf(':') >= 0) {
            throw refuse("Invoice.create has the period '" + period + "'; expected something like 2026-11, without a"
                    + " colon, because the invoice's id is <account>:<period>");
        }
        return account + ":" + period;
    }

    private static boolean isWithdrawn(Invoice invoice) {
        return invoice.status() == Invoice.Status.VOID
                || (invoice.credited() != null && invoice.amountAfterCredits().signum() == 0);
    }

    private static @Nullable String difference(Invoice stored, Invoice draft, @Nullable String series) {
        if (!isEqual(stored.amount(), draft.amount()) || !Amounts.isSame(stored.currency(), draft.currency())) {
            return "the amount " + Amounts.text(draft.amount(), draft.currency());
        }
        if (stored.items().size() != draft.items().size()
                || !isEqual(stored.tax(), draft.tax())
                || !IntStream.range(0, draft.items().size())
                        .allMatch(i -> isSame(
                                stored.items().get(i), draft.items().get(i), Amounts.minorUnit(draft.currency())))) {
            return "other items";
        }
        if (!Objects.equals(stored.series(), series)) {
            return series == null ? "no series" : "the series " + series;
        }
        // An invoice of an earlier release has no details.
        return stored.details() == null || undated(stored.details()).equals(undated(draft.details()))
                ? null
                : "other details";
    }

    // An earlier release may have given the odd cent to another line.
    private static boolean isSame(Item stored, Item draft, BigDecimal minorUnit) {
        return stored.description().equals(draft.description())
                && Objects.equals(stored.units(), draft.units())
                && isEqual(stored.taxRate(), draft.taxRate())
                && stored.amount().subtract(draft.amount()).abs().compareTo(minorUnit) <= 0;
    }

    private static boolean isEqual(@Nullable BigDecimal a, @Nullable BigDecimal b) {
        return a == null ? b == null : b != null && a.compareTo(b) == 0;
    }

    // A request that is repeated on another day has other dates of issue and payment.
    private static Details undated(@Nullable Details details) {
        return details == null
                ? new Details(null, null, null, null, null, null, null)
                : new Details(
                        null,
                        details.suppliedOn(),
                        null,
                        details.seller(),
                        details.buyer(),
                        details.exemption(),
                        details.note());
    }
}

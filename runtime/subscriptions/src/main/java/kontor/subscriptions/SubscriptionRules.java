package kontor.subscriptions;

import static kontor.sdk.Do.*;

import java.util.Map;
import java.util.TreeMap;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.pages.Pages;
import kontor.subscriptions.SubscriptionAccount.Woken;

/** The rules that a product adds to its business. */
final class SubscriptionRules {
    private SubscriptionRules() {}

    static Map<String, Rule> of(Product product) {
        var rules = new TreeMap<String, Rule>();
        addWork(product, rules);
        addDunning(product, rules);
        rules.put(
                "page",
                Pages.serve(product.name, request -> CustomerPage.answer(product, request))
                        .parallel()
                        .retry(Retry.times(3)));
        return rules;
    }

    // Each write repeats its computation on the row as it is then, so the check for lost updates has nothing to find.
    private static void addWork(Product product, Map<String, Rule> rules) {
        var worker = new Worker(product);
        var turn = "subscriptions-" + product.name;
        rules.put(
                "work",
                on($.SubscriptionAccount.requests.changes(), row -> worker.work(new Woken(row.id(), null)))
                        .when(row -> product.ownsRow(row.id()))
                        .exclusiveWith(turn)
                        .without(Rule.Guarantee.NO_LOST_UPDATES));
        rules.put(
                "renew",
                on($.SubscriptionAccount.woken, woken -> worker.work(woken))
                        .when(woken -> product.ownsRow(woken.id()))
                        .exclusiveWith(turn)
                        .without(Rule.Guarantee.NO_LOST_UPDATES));
        rules.put(
                "catchUp",
                every("53 3 * * *", () -> {
                            worker.catchUp(ago(hours(1)));
                            worker.chargeUntried($.Invoice.createdAt.below(ago(days(1))));
                            worker.requireNoOrphans();
                        })
                        .without(Rule.Guarantee.EACH_THROWS));
    }

    // None of them holds up the business's own rules for an account.
    private static void addDunning(Product product, Map<String, Rule> rules) {
        var dunning = new Dunning(product);
        rules.put(
                "declined",
                on($.Payment.failed, payment -> dunning.failed(payment))
                        .when(payment -> payment.invoice() != null && product.ownsInvoice(payment.id()))
                        .parallel());
        rules.put(
                "settled",
                on($.Invoice.updated, invoice -> dunning.settled(invoice))
                        .when(invoice -> product.ownsInvoice(invoice.id()) && !product.isOwed(invoice))
                        .parallel());
        rules.put(
                "paid",
                on($.Payment.succeeded, payment -> Dunning.paid(payment))
                        .when(payment -> product.ownsInvoice(payment.id()))
                        .parallel());
        rules.put(
                "credited",
                on($.Invoice.credited.changes(), invoice -> dunning.creditedInFull(invoice))
                        .when(invoice -> product.ownsInvoice(invoice.id())
                                && invoice.amountAfterCredits().signum() == 0)
                        .parallel());
        rules.put(
                "deleted",
                on($.Invoice.deleted, invoice -> dunning.settled(invoice))
                        .when(invoice -> product.ownsInvoice(invoice.id()))
                        .parallel());
        rules.put(
                "methodSaved",
                on($.CheckoutLink.closed, link -> dunning.linkClosed(link))
                        .when(link ->
                                Dunning.hasSavedMethod(link) || link.purpose() == CheckoutLink.Purpose.PAYMENT_METHOD)
                        .parallel());
        rules.put(
                "notOwed",
                on($.Payment.unexpected, money -> send($.Refund.process, money.refund()))
                        .when(money -> product.ownsInvoice(money.link()))
                        .parallel());
        rules.put(
                "mail",
                on($.SubscriptionAccount.changed, event -> dunning.mail(event))
                        .when(event -> event.product().equals(product.name) && Dunning.MAILED.contains(event.kind()))
                        .parallel());
    }
}

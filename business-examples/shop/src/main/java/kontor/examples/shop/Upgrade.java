package kontor.examples.shop;

import static kontor.examples.vocabulary.Order.Status.CANCELLED;
import static kontor.examples.vocabulary.Order.Status.PENDING;
import static kontor.sdk.Do.*;

import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Order;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.words.RuleSet;

/** Looks after the links that releases up to 0.4.0 have opened, for which no run waits. */
final class Upgrade implements RuleSet {
    @Override
    public Map<String, Rule> rules() {
        return Map.of(
                "unpaid",
                        on(
                                        $.CheckoutLink.closed,
                                        link -> db.find($.Order, link.id())
                                                .ifPresent(order ->
                                                        EcommerceBusiness.cancel(order, PENDING, reasonOf(link))))
                                .when(link -> isEarlier(link) && !link.isPaid()),
                "cancelled", on($.Order.status.becomes(CANCELLED), order -> closeLink(order)),
                "deleted", on($.Order.deleted, order -> closeLink(order)),
                "giveBack",
                        on($.Payment.unexpected, money -> {
                            if (db.find($.Order, money.link()).isPresent()
                                    && db.find($.CheckoutLink, money.link())
                                            .filter(link -> !isEarlier(link))
                                            .isEmpty()) {
                                send($.Refund.process, money.refund());
                            }
                        }));
    }

    private static boolean isEarlier(CheckoutLink link) {
        return link.purpose() == CheckoutLink.Purpose.ORDER && link.page().refundLateMoney() == null;
    }

    private static String reasonOf(CheckoutLink link) {
        return switch (link.status()) {
            case EXPIRED -> "the payment did not reach us in time";
            case FAILED ->
                link.intent() == null ? "we could not take the payment" : "your bank could not make the payment";
            default -> "we have withdrawn our request for payment";
        };
    }

    private static void closeLink(Order order) {
        db.find($.CheckoutLink, order.id())
                .filter(link -> isEarlier(link) && !link.status().isClosed())
                .ifPresent(link -> send($.CheckoutLink.cancel, new CheckoutLink.Cancel(link.id())));
    }
}

package kontor.ingress.routes.entities;

import static kontor.ingress.http.PublicPage.button;
import static kontor.kernel.text.Html.escape;

import io.helidon.http.HeaderNames;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Currency;
import java.util.Objects;
import kontor.ingress.http.PublicPage;
import kontor.ingress.http.Reply;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Payment;

/** The pages behind a checkout link; {@code href} leads from them to the link itself. */
record CheckoutPage(String href, Instant now) {
    private static final String CONTACT = " Please contact the sender of this link.";

    static Reply redirect(String url) {
        return PublicPage.page(303, "Checkout", button(url, "Continue")).with(HeaderNames.LOCATION, url);
    }

    Reply status(CheckoutLink link) {
        var pays = link.amount() != null && link.amount().signum() > 0;
        if (link.isOpen() && link.progress().instructions() instanceof CheckoutLink.Instructions given) {
            return page(
                    200,
                    link,
                    pays ? "Waiting for your payment" : "Waiting for your confirmation",
                    "<p>If you have already followed the instructions, there is nothing more to do.</p>"
                            + (given.url().isEmpty() ? "" : button(href, "Show the instructions")));
        }
        return switch (link.status()) {
            case OPEN ->
                page(
                        200,
                        link,
                        pays ? "Waiting for your payment" : "Waiting for your payment method",
                        button(href, pays ? "Pay now" : "Add a payment method"));
            case PROCESSING ->
                page(
                        200,
                        link,
                        pays ? "Your payment is processing" : "Your payment method is being checked",
                        "The bank has not confirmed it yet, which can take a few days. You can close this page.");
            case PAID -> page(200, link, "Paid", "Thank you. The amount is paid in full.");
            case SAVED -> page(200, link, "Payment method saved", "Thank you. It will be used for your next payments.");
            case FAILED -> unpaid(link, pays ? "Your payment has failed" : "Your payment method was not accepted");
            case EXPIRED -> unpaid(link, "This link has expired");
            case CANCELLED -> unpaid(link, "This request has been cancelled");
        };
    }

    // Whether the money goes back is up to the business, so the page promises nothing.
    private Reply unpaid(CheckoutLink link, String heading) {
        var payment = link.progress().payment();
        var money = switch (payment == null ? Payment.Status.DECLINED : payment.status()) {
            case SUCCEEDED -> "Your payment has arrived all the same. Do not pay again.";
            case DUE ->
                payment != null && payment.isRefused()
                        ? ""
                        : "A payment is still with your bank, and may go through. Do not pay again.";
            // Another intent may have brought money of its own, as for an amount that a restore has lost.
            case DECLINED ->
                link.progress().lapsed() == null
                                && link.progress().booked().stream().allMatch(intent -> intent.equals(link.intent()))
                        ? "Nothing was charged through this link."
                        : "";
        };
        return page(410, link, heading, money + CONTACT);
    }

    private Reply page(int status, CheckoutLink link, String heading, String html) {
        // The text may name a person, and an old mail must not show it for ever.
        var description = now.isBefore(link.expires()) ? escape(link.page().description()) + "<br>" : "";
        var back = link.page().returnUrl();
        return PublicPage.page(
                status,
                heading,
                "<p>" + description + amount(link) + "</p><div>" + html + "</div>"
                        + (back == null ? "" : "<p><a href=\"" + escape(back) + "\">Back to the website</a></p>"));
    }

    private static String amount(CheckoutLink link) {
        if (link.amount() == null) {
            return "";
        }
        var currency = Objects.requireNonNullElse(link.currency(), Currency.getInstance("EUR"));
        var amount = link.amount().setScale(currency.getDefaultFractionDigits(), RoundingMode.HALF_UP);
        return "<strong>" + amount.toPlainString() + " " + currency + "</strong>";
    }
}

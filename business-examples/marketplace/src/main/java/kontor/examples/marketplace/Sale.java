package kontor.examples.marketplace;

import static kontor.examples.vocabulary.Content.Status.REJECTED;
import static kontor.examples.vocabulary.License.Status.ACTIVE;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.refuse;

import java.math.BigDecimal;
import java.util.Optional;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Content;
import kontor.examples.vocabulary.Creator;
import kontor.examples.vocabulary.License;
import kontor.examples.vocabulary.Purchase.Initiated;
import kontor.sdk.api.StripeApi.NewTransfer;
import kontor.sdk.api.StripeApi.PaymentIntent;
import kontor.sdk.api.StripeApi.Transfer;
import org.jspecify.annotations.Nullable;

/** The checks, licence and payout of a purchase. */
final class Sale {
    private Sale() {}

    /** Returns whether the purchase already has its licence. Refuses an id that was used for another purchase. */
    static boolean isMade(Initiated purchase) {
        var license = db.find($.License, purchase.id());
        license.filter(found -> !found.content().equals(purchase.content())
                        || !found.buyer().equals(purchase.buyer()))
                .ifPresent(found -> {
                    throw refuse("the purchase '" + purchase.id() + "' was of '" + found.content() + "' by '"
                            + found.buyer() + "'; a new purchase needs a new id");
                });
        return license.isPresent();
    }

    /** Returns the content to be bought. Refuses unknown or rejected content, or too low an amount, before any money moves. */
    static Content of(Initiated purchase) {
        var content = db.find($.Content, purchase.content())
                .orElseThrow(() -> refuse("there is no content '" + purchase.content() + "'"));
        if (content.status() == REJECTED) {
            throw refuse("the content '" + content.id() + "' was rejected; it is not for sale");
        }
        if (purchase.amount().signum() == 0) {
            throw refuse("an amount of 0; what costs nothing needs no licence");
        }
        if (content.price() != null && purchase.amount().compareTo(content.price()) < 0) {
            throw refuse("the content '" + content.id() + "' costs " + content.price() + ", not " + purchase.amount());
        }
        return content;
    }

    /** Returns the licence for a payment: for 30 days, or perpetual. */
    static License licence(Initiated purchase, PaymentIntent payment) {
        return new License(
                purchase.id(),
                purchase.content(),
                purchase.buyer(),
                purchase.licenseType(),
                purchase.licenseType().equals("subscription") ? in(days(30)) : null,
                ACTIVE,
                payment.id());
    }

    /**
     * Transfers part of a payment to a creator. Returns the transfer's id, or null if no account can receive it.
     * The funds of a recent payment are not available yet, so the transfer names its source payment.
     */
    static @Nullable String transfer(@Nullable String creator, BigDecimal amount, @Nullable String payment) {
        return Optional.ofNullable(creator)
                .flatMap(id -> db.find($.Creator, id))
                .map(Creator::stripeAccount)
                .filter(account -> api.stripe.accountStatus(account).takesTransfers())
                .map(account -> api.stripe.transfer(new NewTransfer(amount, "eur", account, payment)))
                .map(Transfer::id)
                .orElse(null);
    }

    /** Returns the payment of a purchase, or null if its licence no longer exists. */
    static @Nullable String payment(String purchase) {
        return db.find($.License, purchase).map(License::payment).orElse(null);
    }
}

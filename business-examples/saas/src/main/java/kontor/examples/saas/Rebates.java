package kontor.examples.saas;

import static kontor.examples.vocabulary.Account.Status.CANCELLED;
import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Offer;
import kontor.examples.vocabulary.Rebate;
import kontor.sdk.builtin.Invoice.Item;

/** Puts an account's best offer and its credits on an invoice. A month spends them once, however often it is billed. */
final class Rebates {
    /** Stripe refuses less. */
    static final BigDecimal LEAST_CHARGE = money("0.50");

    private Rebates() {}

    /** Returns the lines of a month's invoice. */
    static List<Item> deduct(Account account, YearMonth month, Item plan, Item usage) {
        if (db.find($.Invoice, account.id() + ":" + month).isEmpty()) {
            spend(month.toString(), account, plan.amount(), usage.amount());
        }
        var spent = spentBy(db.get($.Account, account.id()))
                .filter(rebate -> rebate.month().equals(month.toString()));
        var items = new ArrayList<>(List.of(plan, usage));
        spent.findFirst().ifPresent(rebate -> {
            if (rebate.offer() != null) {
                items.add(new Item(
                        "Discount", plan.amount().multiply(rebate.discount()).negate(), null));
            }
            if (rebate.credits() > 0) {
                items.add(new Item("Credits", BigDecimal.valueOf(-rebate.credits()), rebate.credits()));
            }
        });
        return items;
    }

    private static void spend(String month, Account account, BigDecimal price, BigDecimal usage) {
        var offer = bestOffer(account).filter(_ -> price.signum() > 0);
        var discount = offer.map(Offer::discount).orElse(BigDecimal.ZERO).min(BigDecimal.ONE);
        var credits = creditsFor(price.subtract(price.multiply(discount)).add(usage), account);
        if (offer.isPresent() || credits > 0) {
            db.tryUpdate(
                    $.Account,
                    account.id(),
                    where($.Account.rebatedMonth.is(month).negated()),
                    $.Account.rebatedMonth.to(month),
                    $.Account.rebates.append(
                            new Rebate(month, offer.map(Offer::id).orElse(null), discount, credits)),
                    $.Account.credits.minus(credits));
        }
    }

    private static Stream<Rebate> spentBy(Account account) {
        return account.rebates() == null ? Stream.empty() : account.rebates().stream();
    }

    // They leave either nothing to pay, or enough to be charged.
    private static long creditsFor(BigDecimal amount, Account account) {
        var credits = Math.min(Objects.requireNonNullElse(account.credits(), 0L), amount.longValue());
        var rest = amount.subtract(BigDecimal.valueOf(credits));
        return credits > 0 && rest.signum() > 0 && rest.compareTo(LEAST_CHARGE) < 0 ? credits - 1 : credits;
    }

    private static Optional<Offer> bestOffer(Account account) {
        // An offer to come back does not reduce the last invoice.
        var until = account.status() == CANCELLED && account.cancelled() != null ? account.cancelled() : now();
        var offers = new ArrayList<>(
                db.list($.Offer, where($.Offer.account.is(account.id()), $.Offer.createdAt.atMost(until))));
        if (account.upgradeOffered() != null) {
            offers.add(Offer.upgrade(account.id()));
        }
        return offers.stream()
                .filter(offer -> spentBy(account)
                                .filter(rebate -> offer.id().equals(rebate.offer()))
                                .count()
                        < offer.months())
                .max(Comparator.comparing(Offer::discount));
    }
}

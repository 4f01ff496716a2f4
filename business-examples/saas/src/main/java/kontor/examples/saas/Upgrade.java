package kontor.examples.saas;

import static java.time.ZoneOffset.UTC;
import static kontor.examples.saas.AcmeAnalytics.subscriptions;
import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Account.Status.CANCELLED;
import static kontor.examples.vocabulary.Account.Status.SUSPENDED;
import static kontor.examples.vocabulary.Plan.ENTERPRISE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.*;
import static kontor.subscriptions.Plan.plan;
import static kontor.subscriptions.When.AT_PERIOD_END;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Offer;
import kontor.examples.vocabulary.Plan;
import kontor.examples.vocabulary.Rebate;
import kontor.examples.vocabulary.Subscription;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Invoice.Item;
import kontor.sdk.builtin.Payment.Charge;
import kontor.subscriptions.Choice;
import kontor.subscriptions.SubscriptionAccount;

/**
 * Hands the subscribers of releases up to 0.4.0 to the library. Those releases billed each calendar month afterwards, from the fields of an account. Such a
 * subscriber keeps these terms until they change their plan.
 */
final class Upgrade {
    private static final BigDecimal LEAST_CHARGE = money("0.50");
    private static final Map<Plan, BigDecimal> PRICES =
            Map.of(FREE, money("0"), STARTER, money("29"), PRO, money("99"), ENTERPRISE, money("499"));

    private Upgrade() {}

    /** Takes over all who have subscribed, or have just left. */
    static void takeOverAll() {
        var open = $.Account.status.in(ACTIVE, SUSPENDED).and($.Account.plan.not(FREE));
        var justLeft =
                $.Account.cancelled.atLeast(startOf(thisMonth().minusMonths(1)).minus(AcmeAnalytics.GRACE));
        each($.Account, where(open.or(justLeft)), account -> takeOver(account, true));
    }

    /** Bills the last month as before, unless that has been done, and lets the library continue from the 1st. An account with an overdue invoice waits. */
    static void takeOver(Account account) {
        var since = Objects.requireNonNullElseGet(account.subscribed(), () -> db.createdAt($.Account, account.id()));
        takeOver(account, since.isBefore(startOf(thisMonth())));
    }

    private static void takeOver(Account account, boolean owesLastMonth) {
        if (subscriptions.get(account.id()).status() != SubscriptionAccount.Status.NONE) {
            return;
        }
        var first = startOf(thisMonth());
        if (owesLastMonth) {
            billMonth(account, thisMonth().minusMonths(1));
        }
        grantOffers(db.get($.Account, account.id()));
        if (isSubscriber(account) && account.overdueSince() == null) {
            subscriptions.takeOver(
                    account.id(), Choice.of(boughtPlan(account).key()).inArrears(), first, first);
        }
    }

    /** The same for an account that may subscribe now. If it has left in this month, that month is billed as before, and counts as paid. Nothing is renewed unless it returns. */
    static void beforeSubscribing(Account account) {
        takeOver(account);
        var left = account.cancelled();
        if (left != null
                && !left.isBefore(startOf(thisMonth()))
                && !isSubscriber(account)
                && subscriptions.get(account.id()).status() == SubscriptionAccount.Status.NONE) {
            billMonth(account, thisMonth());
            if (account.endedPlan() != null && account.endedPlan() != FREE) {
                subscriptions.takeOver(
                        account.id(),
                        Choice.of(account.endedPlan().key()),
                        startOf(thisMonth()),
                        startOf(thisMonth().plusMonths(1)));
                subscriptions.cancel(account.id(), AT_PERIOD_END);
            }
        }
    }

    /** Returns whether a customer whose account is closed has resumed such a paid month on their page. */
    static boolean isReturn(SubscriptionAccount.Changed event) {
        return event.kind() == SubscriptionAccount.Kind.UNSCHEDULED
                && db.get($.Account, event.account()).status() == CANCELLED;
    }

    /** Notes the plan of a subscriber who leaves before the library has taken over, so that the last month is billed as before. */
    static void beforeClosing(Subscription.Terms ending, Instant cancelled) {
        db.find($.Account, ending.account())
                .filter(account -> isSubscriber(account)
                        && subscriptions.get(account.id()).status() == SubscriptionAccount.Status.NONE)
                .ifPresent(account -> db.tryUpdate(
                        $.Account,
                        account.id(),
                        Account.endsWith(ending, cancelled),
                        $.Account.endedPlan.to(boughtPlan(account)),
                        $.Account.cancelled.to(cancelled)));
    }

    private static void grantOffers(Account account) {
        for (var offer : offersOf(account, now())) {
            int left = offer.months() - timesSpent(account, offer);
            if (left > 0) {
                subscriptions.discount(account.id(), offer.id(), offer.percent(), left);
            }
        }
    }

    private static void billMonth(Account account, YearMonth month) {
        var plan = planToBill(account, month);
        boolean hasLeft = account.status() == CANCELLED && account.endedPlan() != null;
        if ((plan == FREE && !hasLeft)
                || db.find($.Invoice, account.id() + ":" + month).isPresent()) {
            return;
        }
        var usage = AcmeAnalytics.callsOf(account.id(), startOf(month), startOf(month.plusMonths(1)));
        var usageCharge = money("0.01").multiply(BigDecimal.valueOf(Math.max(0, usage - 10_000)));
        // Of a grace period that reaches into a month, only the calls are billed.
        if (plan != FREE || usageCharge.compareTo(LEAST_CHARGE) >= 0) {
            var items = withRebates(
                    account,
                    month,
                    new Item(plan.key() + " plan", Objects.requireNonNull(PRICES.get(plan)), null),
                    new Item("API usage", usageCharge, usage));
            var total = items.stream().map(Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
            var invoice = send($.Invoice.create, new Invoice.Create(account.id(), total, items, month.toString()));
            send($.Payment.charge, new Charge(invoice.id()), now());
        }
    }

    // Every month from the subscription to its cancellation is billed, unless the account was suspended throughout.
    private static Plan planToBill(Account account, YearMonth month) {
        var stays = isSubscriber(account)
                && (account.subscribed() == null || account.subscribed().isBefore(now()));
        var left = account.cancelled() != null && !account.cancelled().isBefore(startOf(month));
        var lockedOut = account.overdueSince() != null && account.overdueSince().isBefore(startOf(month));
        if (lockedOut || !(stays || left)) {
            return FREE;
        }
        return stays ? boughtPlan(account) : Objects.requireNonNullElse(account.endedPlan(), FREE);
    }

    private static boolean isSubscriber(Account account) {
        return (account.status() == ACTIVE || account.status() == SUSPENDED) && boughtPlan(account) != FREE;
    }

    // Referrals earn only the plan pro, so any other was bought afterwards.
    private static Plan boughtPlan(Account account) {
        var isGift =
                "referral-reward".equals(account.planReason()) ? account.plan() == PRO : account.planReason() != null;
        return account.plan() == null || isGift
                ? Objects.requireNonNullElse(account.boughtPlan(), FREE)
                : account.plan();
    }

    /** Returns the lines of a month's invoice. */
    private static List<Item> withRebates(Account account, YearMonth month, Item plan, Item usage) {
        spend(month.toString(), account, plan.amount(), usage.amount());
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
        return offersOf(account, until).stream()
                .filter(offer -> timesSpent(account, offer) < offer.months())
                .max(Comparator.comparing(Offer::discount));
    }

    private static List<Offer> offersOf(Account account, Instant until) {
        var offers = new ArrayList<>(
                db.list($.Offer, where($.Offer.account.is(account.id()), $.Offer.createdAt.atMost(until))));
        if (account.upgradeOffered() != null) {
            offers.add(Offer.upgrade(account.id()));
        }
        return offers;
    }

    private static int timesSpent(Account account, Offer offer) {
        return (int) spentBy(account)
                .filter(rebate -> offer.id().equals(rebate.offer()))
                .count();
    }

    private static YearMonth thisMonth() {
        return YearMonth.from(now().atZone(UTC));
    }

    private static Instant startOf(YearMonth month) {
        return month.atDay(1).atStartOfDay(UTC).toInstant();
    }
}

package kontor.examples.apifirst;

import static java.time.ZoneOffset.UTC;
import static kontor.examples.apifirst.APIBusiness.subscriptions;
import static kontor.examples.vocabulary.Plan.ENTERPRISE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Plan;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment.Charge;
import kontor.subscriptions.Choice;
import kontor.subscriptions.SubscriptionAccount;

/** Hands the accounts of releases up to 0.4.0 to the library. Those releases billed each month at the plan of its last day. */
final class Upgrade {
    private static final String CARRIED = "Carried forward";

    private static final Map<Plan, Tier> TIERS = Map.of(
            FREE, new Tier(1_000, money("0.002")),
            STARTER, new Tier(10_000, money("0.001")),
            PRO, new Tier(100_000, money("0.0005")),
            ENTERPRISE, new Tier(1_000_000, money("0.0002")));

    private record Tier(long included, BigDecimal price) {}

    private Upgrade() {}

    static boolean hasBilled(Invoice invoice) {
        return invoice.id().endsWith("-api");
    }

    /** Bills the last month as before to each account for which the library has not seen it. */
    static void takeOverAll() {
        each($.Account, account -> {
            var periods = kontor.subscriptions.$.SubscriptionPeriod;
            if (db.count(
                            periods,
                            where(
                                    periods.account.is(account.id()),
                                    periods.product.is("api"),
                                    periods.from.below(APIBusiness.monthStart())))
                    == 0) {
                billLastMonth(account);
                takeOver(account);
            }
        });
    }

    /** Lets the library continue from the 1st, with the amount that the last invoice has carried forward. */
    static void takeOver(Account account) {
        if (isNew(account)) {
            subscriptions.takeOver(
                    account.id(), Choice.of(planOf(account).key()), APIBusiness.monthStart(), APIBusiness.monthStart());
            carried(account, "9999")
                    .ifPresent(amount ->
                            subscriptions.addItem(account.id(), "Brought forward", eur(amount.toPlainString())));
        }
    }

    private static boolean isNew(Account account) {
        return subscriptions.get(account.id()).status() == SubscriptionAccount.Status.NONE;
    }

    private static Plan planOf(Account account) {
        return account.plan() == null ? Objects.requireNonNullElse(account.endedPlan(), STARTER) : account.plan();
    }

    // Stripe refuses less than 0.50, so such an amount moves to the account's next invoice.
    private static void billLastMonth(Account account) {
        var from = APIBusiness.monthStart().atZone(UTC).minusMonths(1);
        var period = YearMonth.from(from) + "-api";
        var usage = db.count($.Usage, APIBusiness.usageOf(account.id(), from.toInstant(), APIBusiness.monthStart()));
        if (usage == 0 || db.find($.Invoice, account.id() + ":" + period).isPresent()) {
            return;
        }
        var tier = Objects.requireNonNull(TIERS.get(planOf(account)));
        var charge = tier.price()
                .multiply(BigDecimal.valueOf(Math.max(0, usage - tier.included())))
                .setScale(2, RoundingMode.HALF_UP);
        var items = new ArrayList<>(List.of(new Invoice.Item("API calls", charge, usage)));
        carried(account, period)
                .filter(_ -> isNew(account))
                .ifPresent(amount -> items.add(new Invoice.Item("Brought forward", amount, null)));
        var total = items.stream().map(Invoice.Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        if (total.signum() > 0 && total.compareTo(money("0.50")) < 0) {
            items.add(new Invoice.Item(CARRIED, total.negate(), null));
            total = BigDecimal.ZERO;
        }
        var invoice = send($.Invoice.create, new Invoice.Create(account.id(), total, items, period));
        send($.Payment.charge, new Charge(invoice.id()));
    }

    private static Optional<BigDecimal> carried(Account account, String before) {
        var earlier = where(
                $.Invoice.account.is(account.id()), $.Invoice.period.contains("-api"), $.Invoice.period.below(before));
        return db.first($.Invoice, earlier, $.Invoice.period.descending()).stream()
                .flatMap(last -> last.items().stream())
                .filter(item -> item.description().equals(CARRIED))
                .map(item -> item.amount().negate())
                .findFirst();
    }
}

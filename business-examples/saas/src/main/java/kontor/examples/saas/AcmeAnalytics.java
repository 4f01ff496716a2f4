package kontor.examples.saas;

import static java.time.ZoneOffset.UTC;
import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Account.Status.CANCELLED;
import static kontor.examples.vocabulary.Account.Status.SUSPENDED;
import static kontor.examples.vocabulary.Account.Status.TRIAL;
import static kontor.examples.vocabulary.Database.State.READY;
import static kontor.examples.vocabulary.Plan.ENTERPRISE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Customer;
import kontor.examples.vocabulary.Database;
import kontor.examples.vocabulary.Plan;
import kontor.examples.vocabulary.Subscription;
import kontor.examples.vocabulary.UsageRecord;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Rule;
import kontor.sdk.builtin.API.GenerateKey;
import kontor.sdk.builtin.Analytics.Track;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment.Charge;
import org.jspecify.annotations.Nullable;

/** Acme Analytics: trials, conversion, churn and usage billing. */
public final class AcmeAnalytics implements Business {
    static final Product product = new Product("Analytics Platform", "Business Intelligence");

    static final Duration GRACE = days(7);

    // Pricing tiers
    static final Map<Plan, Tier> plans = Map.of(
            FREE, new Tier(money("0"), List.of()),
            STARTER, new Tier(money("29"), List.of("basic-analytics", "1-user")),
            PRO, new Tier(money("99"), List.of("advanced-analytics", "10-users", "api-access")),
            ENTERPRISE, new Tier(money("499"), List.of("all-features", "unlimited-users", "white-label")));

    @Override
    public String name() {
        return "Acme Analytics";
    }

    // Customer lifecycle
    static final class Lifecycle {
        // New signup
        final Rule signup = on($.Customer.signup, customer -> {
            // Create account
            var account = onTrial(customer, in(days(14)));

            // Setup infrastructure
            send($.Database.provision, new Database.Provision(account.id()));
            send($.API.generateKey, new GenerateKey(account.id()));

            // Send welcome email
            send($.Email.send, Mail.to(customer.email(), "welcome", customer, account, product));

            // Notify team
            var company = customer.company() == null ? "" : " (" + customer.company() + ")";
            api.slack.send("sales", "New trial signup: " + customer.email() + company);
        });

        // Trial ending reminder: once per account
        final Rule trialEnding = every(
                $.Daily,
                () -> each(
                        $.Account,
                        where(
                                $.Account.status.is(TRIAL),
                                $.Account.trialEnds.between(now(), in(days(3))),
                                $.Account.trialReminded.missing()),
                        account -> {
                            db.update($.Account, account.id(), $.Account.trialReminded.to(now()));
                            send(
                                    $.Email.send,
                                    Mail.to(account.address(), "trial-ending", account)
                                            .with("daysRemaining", daysUntil(account.trialEnds())));
                        }));

        // Trial over: a timer from the start of the trial to its end
        final Rule trialOver = on($.Account.created, account -> {
                    sleepUntil(Objects.requireNonNull(account.trialEnds()));
                    var later = db.find($.Account, account.id());
                    if (later.isPresent() && later.get().status() == TRIAL) {
                        send($.Email.send, Mail.to(account.address(), "trial-over", account));
                    }
                })
                .when(account -> account.status() == TRIAL && account.trialEnds() != null);

        // Convert to paid
        final Rule conversion = on($.Subscription.created, subscription -> {
            var before = db.get($.Account, subscription.account());
            // A change to the free plan ends the paid one
            if (subscription.plan() == FREE && isSubscriber(before)) {
                db.update(
                        $.Account,
                        before.id(),
                        $.Account.endedPlan.to(boughtPlan(before)),
                        $.Account.cancelled.to(now()));
            }
            var since = isSubscriber(before) ? before.subscribed() : now();
            db.update(
                    $.Account,
                    subscription.account(),
                    $.Account.status.to(ACTIVE),
                    $.Account.plan.to(subscription.plan()),
                    $.Account.planReason.clear(),
                    $.Account.subscription.to(subscription.id()),
                    $.Account.confirmed.to(now()),
                    $.Account.resubscribed.to(
                            before.subscription() != null || before.status() == CANCELLED || isSubscriber(before)),
                    $.Account.boughtPlan.to(subscription.plan()),
                    since == null ? $.Account.subscribed.clear() : $.Account.subscribed.to(since));

            send(
                    $.Email.send,
                    Mail.to(subscription.customer().email(), "subscription-confirmed")
                            .with("subscription", subscription));

            // Track conversion
            send(
                    $.Analytics.track,
                    Track.of("conversion", subscription.account())
                            .with("customer", subscription.customer())
                            .with("plan", subscription.plan())
                            .with("value", subscription.amount()));
        });

        // Handle churn
        final Rule churn = on($.Subscription.cancelled, subscription -> {
            // Send exit survey
            send(
                    $.Email.send,
                    Mail.to(subscription.customer().email(), "exit-survey").with("subscription", subscription));

            // Downgrade account after grace period, unless the customer has returned
            var cancelled = now();
            sleep(GRACE);
            var account = db.get($.Account, subscription.account());
            if (!hasUnrecordedReturn(account)
                    && !close(account, subscription, cancelled)
                    && isSubscriber(account)
                    && account.confirmed() != null
                    && account.confirmed().isBefore(cancelled)) {
                api.slack.send(
                        "billing",
                        account.id() + " has cancelled " + subscription.id() + ", but is still billed for "
                                + account.subscription());
            }
        });
    }

    // Usage-based billing
    static final class Billing {
        // Ask a new subscriber for a card
        final Rule firstCard = on($.Subscription.created, subscription -> {
                    if (!api.stripe.hasPaymentMethod(subscription.account())) {
                        send($.Account.changeCard, new Account.ChangeCard(subscription.account()));
                    }
                })
                .when(subscription -> subscription.plan() != FREE);

        final Rule changeCard = on($.Account.changeCard, wanted -> {
            var account = db.get($.Account, wanted.account());
            var link = send($.CheckoutLink.request, Request.forPaymentMethod("card:" + account.id(), account.id()));
            if (link.isOpen()) {
                send(
                        $.Email.send,
                        Mail.to(account.address(), "payment-method")
                                .with("url", Objects.requireNonNull(link.url()))
                                .with("expires", link.expires()));
            }
        });

        // Track API usage
        final Rule trackUsage = on($.API.called.accepted(), call -> {
                    var account = Objects.requireNonNull(call.account());
                    db.create($.UsageRecord, new UsageRecord(newId(), account, call.endpoint(), now(), 1));
                })
                .when(call -> call.account() != null);

        // Generate monthly invoices, for the month that has ended
        final Rule generateInvoices = every("0 0 1 * *", () -> {
                    var month = YearMonth.from(now().atZone(UTC)).minusMonths(1);

                    var open = $.Account.status.in(ACTIVE, SUSPENDED).and($.Account.plan.not(FREE));
                    var justLeft = $.Account.cancelled.atLeast(startOf(month).minus(GRACE));

                    each($.Account, where(open.or(justLeft)), account -> {
                        // A month that is billed again keeps its invoice, although the plan may have changed
                        var billed = db.find($.Invoice, account.id() + ":" + month);
                        if (billed.filter(invoice ->
                                        invoice.status() == Invoice.Status.PAID && invoice.credited() == null)
                                .isPresent()) {
                            return;
                        }

                        // Calculate charges
                        var plan = planToBill(account, month);
                        var usage = callsOf(account, month);
                        var usageCharge = money("0.01").multiply(BigDecimal.valueOf(Math.max(0, usage - 10_000)));
                        // Of a grace period that reaches into a month, only the calls are billed.
                        if (plan == FREE
                                && (account.status() != CANCELLED || usageCharge.compareTo(Rebates.LEAST_CHARGE) < 0)) {
                            return;
                        }
                        var items = Rebates.deduct(
                                account,
                                month,
                                new Invoice.Item(
                                        nameOf(plan) + " plan", tierOf(plan).price(), null),
                                new Invoice.Item("API usage", usageCharge, usage));

                        // Create invoice
                        var total = items.stream().map(Invoice.Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
                        var invoice = send(
                                $.Invoice.create, new Invoice.Create(account.id(), total, items, month.toString()));

                        // Charge customer; the pattern Dunning takes over if that fails
                        send($.Payment.charge, new Charge(invoice.id()));
                    });
                })
                .missed(Missed.ALL);
    }

    // Infrastructure
    static final class Infrastructure {
        final Rule provision = on($.Database.provision, wanted -> {
            if (db.find($.Database, wanted.account()).isEmpty()) {
                db.create($.Database, new Database(wanted.account(), "analytics_" + newId(), READY));
            }
        });
    }

    /** Feature flags. */
    public static final class Features {
        private Features() {}

        /** Returns whether an account has a feature. A suspended account, or one without a plan, has none. */
        public static boolean check(Account account, String feature) {
            var features = account.plan() == null || account.status() == SUSPENDED
                    ? List.of()
                    : tierOf(account.plan()).features();
            return features.contains(feature) || features.contains("all-features");
        }
    }

    /** The product on sale. */
    record Product(String name, String category) {}

    /** The monthly price and the features of a plan. */
    record Tier(BigDecimal price, List<String> features) {}

    // A referral may have created the account before its owner signed up.
    private static Account onTrial(Customer customer, Instant ends) {
        var fresh = Account.trial(customer, ends);
        if (db.tryCreate($.Account, fresh)) {
            return fresh;
        }
        // If no account has this id, an account with another id has the address.
        return db.tryUpdate(
                        $.Account,
                        fresh.id(),
                        where($.Account.customer.missing(), $.Account.subscription.missing()),
                        $.Account.customer.to(customer.id()),
                        $.Account.email.to(fresh.address()),
                        $.Account.status.to(TRIAL),
                        $.Account.plan.to(STARTER),
                        $.Account.trialEnds.to(ends))
                .orElseThrow(() -> refuse("there is an account for " + fresh.id() + " already"));
    }

    // A subscriber's last month is billed afterwards, at the plan that was bought.
    private static boolean close(Account account, Subscription.Terms terms, Instant cancelled) {
        var ending = Account.endsWith(terms, cancelled);
        var status = $.Account.status.to(CANCELLED);
        var plan = $.Account.plan.clear();
        var billed = $.Account.endedPlan.to(boughtPlan(account));
        var closed = isSubscriber(account)
                ? db.tryUpdate($.Account, account.id(), ending, status, plan, billed, $.Account.cancelled.to(cancelled))
                : db.tryUpdate($.Account, account.id(), ending, status, plan);
        return closed.isPresent();
    }

    // An account of an earlier release does not name its subscription.
    private static boolean hasUnrecordedReturn(Account account) {
        return account.subscription() == null
                && next($.Subscription.created, about(account.id()), Duration.ZERO)
                        .isPresent();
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

    // Calls that were refused because the account was closed are free.
    private static long callsOf(Account account, YearMonth month) {
        var from = startOf(month);
        var to = startOf(month.plusMonths(1));
        var calls = where(
                $.UsageRecord.account.is(account.id()),
                $.UsageRecord.timestamp.atLeast(from),
                $.UsageRecord.timestamp.below(to));
        var refused = where(
                $.Event.account.is(account.id()),
                $.Event.type.is("call_refused"),
                $.Event.timestamp.atLeast(from),
                $.Event.timestamp.below(to));
        return Math.max(0, db.count($.UsageRecord, calls) - db.count($.Event, refused));
    }

    private static Tier tierOf(Plan plan) {
        return Objects.requireNonNull(plans.get(plan));
    }

    private static String nameOf(Plan plan) {
        return plan.name().toLowerCase(Locale.ROOT);
    }

    // Whole days, rounded up.
    private static long daysUntil(@Nullable Instant end) {
        return end == null
                ? 0
                : Duration.between(now(), end).plusDays(1).minusNanos(1).toDays();
    }

    private static Instant startOf(YearMonth month) {
        return month.atDay(1).atStartOfDay(UTC).toInstant();
    }
}

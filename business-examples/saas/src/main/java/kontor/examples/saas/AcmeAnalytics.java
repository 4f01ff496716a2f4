package kontor.examples.saas;

import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Account.Status.CANCELLED;
import static kontor.examples.vocabulary.Account.Status.SUSPENDED;
import static kontor.examples.vocabulary.Account.Status.TRIAL;
import static kontor.examples.vocabulary.Database.State.READY;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.*;
import static kontor.subscriptions.Plan.included;
import static kontor.subscriptions.Plan.plan;
import static kontor.subscriptions.When.AT_PERIOD_END;
import static kontor.subscriptions.When.NOW;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Contact;
import kontor.examples.vocabulary.Customer;
import kontor.examples.vocabulary.Database;
import kontor.examples.vocabulary.Plan;
import kontor.examples.vocabulary.Subscription;
import kontor.examples.vocabulary.UsageRecord;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Missed;
import kontor.sdk.Rule;
import kontor.sdk.builtin.API.GenerateKey;
import kontor.sdk.builtin.Analytics.Track;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Event;
import kontor.sdk.words.Field;
import kontor.sdk.words.Money;
import kontor.subscriptions.SubscriptionAccount;
import kontor.subscriptions.SubscriptionAccount.Kind;
import kontor.subscriptions.Subscriptions;

/** Acme Analytics: trials, conversion, churn and usage billing. */
public final class AcmeAnalytics implements Business {
    static final Product product = new Product("Analytics Platform", "Business Intelligence");

    static final Duration GRACE = days(7);
    private static final String FROM_PAGE = "page-";

    // Pricing tiers
    static final Subscriptions subscriptions = Subscriptions.of(
                    plan("starter")
                            .monthly(eur("29"))
                            .features("basic-analytics", "1-user")
                            .limit("basic-analytics", 100)
                            .metered("calls", included(10_000), eur("0.01")),
                    plan("pro")
                            .monthly(eur("99"))
                            .features("advanced-analytics", "10-users", "api-access")
                            .metered("calls", included(10_000), eur("0.01")),
                    plan("enterprise")
                            .monthly(eur("499"))
                            .features("all-features", "unlimited-users", "white-label")
                            .metered("calls", included(10_000), eur("0.01")))
            .counting("calls", AcmeAnalytics::callsOf)
            .addresses(account -> db.get($.Account, account).address())
            .beforeInvoice(AcmeAnalytics::spendCredits);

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
            send(Mail.to(customer.email(), "welcome", customer, account, product));

            // Notify team
            var company = customer.company() == null ? "" : " (" + customer.company() + ")";
            api.slack.send("sales", "New trial signup: " + customer.email() + company);
        });

        // Trial ending reminder: once per account
        final Rule trialEnding = every($.Daily, () -> {
            var ending = $.Account.status.is(TRIAL).and($.Account.trialEnds.between(now(), in(days(3))));
            each($.Account, where(ending, $.Account.trialReminded.missing()), account -> {
                db.update($.Account, account.id(), $.Account.trialReminded.to(now()));
                var left = Duration.between(now(), Objects.requireNonNull(account.trialEnds()));
                send(withPage(account, "trial-ending").with("daysRemaining", Math.ceilDiv(left.toSeconds(), 86_400)));
            });
        });

        // Trial over: a timer from the start of the trial to its end
        final Rule trialOver = on($.Account.created, account -> {
                    sleepUntil(Objects.requireNonNull(account.trialEnds()));
                    db.find($.Account, account.id())
                            .filter(later -> later.status() == TRIAL)
                            .ifPresent(later -> send(withPage(later, "trial-over")));
                })
                .when(account -> account.status() == TRIAL && account.trialEnds() != null);

        // Convert to paid
        final Rule conversion = on($.Subscription.created, subscription -> {
            Upgrade.beforeSubscribing(db.get($.Account, subscription.account()));
            if (subscription.plan() == FREE) {
                subscriptions.cancel(subscription.account(), NOW);
            } else if (!subscription.id().startsWith(FROM_PAGE)) {
                subscriptions.subscribe(
                        subscription.account(), subscription.plan().key());
            }
            var before = db.get($.Account, subscription.account());
            var account = db.update(
                    $.Account,
                    before.id(),
                    $.Account.status.to(ACTIVE),
                    $.Account.plan.to(subscription.plan()),
                    $.Account.planReason.clear(),
                    $.Account.subscription.to(subscription.id()),
                    $.Account.confirmed.to(now()),
                    $.Account.resubscribed.to(
                            before.subscription() != null || (before.status() != TRIAL && before.plan() != FREE)));

            send(withPage(account, "subscription-confirmed")
                    .to(subscription.customer().email())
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
            send(Mail.to(subscription.customer().email(), "exit-survey").with("subscription", subscription));

            // Downgrade account after grace period, unless the customer has returned
            var cancelled = now();
            sleep(GRACE);
            Upgrade.beforeClosing(subscription, cancelled);
            db.tryUpdate(
                    $.Account,
                    subscription.account(),
                    Account.endsWith(subscription, cancelled),
                    $.Account.status.to(CANCELLED),
                    $.Account.plan.clear());
        });

        // What customers do on their page, and what becomes of their payments
        final Rule selfService = subscriptions
                .onAny(event -> {
                    switch (Upgrade.isReturn(event) ? Kind.STARTED : event.kind()) {
                        case STARTED, CHANGED -> report(event, $.Subscription.created);
                        case ENDED -> report(event, $.Subscription.cancelled);
                        case SUSPENDED -> move(event.account(), ACTIVE, SUSPENDED);
                        case RECOVERED -> move(event.account(), SUSPENDED, ACTIVE);
                        default -> {}
                    }
                })
                .when(event -> event.byCustomer() || event.kind() == Kind.SUSPENDED || event.kind() == Kind.RECOVERED);
    }

    // Usage-based billing
    static final class Billing {
        // Track API usage
        final Rule trackUsage = on($.API.called.accepted(), call -> {
                    var account = Objects.requireNonNull(call.account());
                    db.create($.UsageRecord, new UsageRecord(newId(), account, call.endpoint(), now(), 1));
                })
                .when(call -> call.account() != null);

        // Generate monthly invoices: each subscription renews on its own day, and those of earlier releases on the 1st
        final Rule generateInvoices = every("0 0 1 * *", () -> {
                    Upgrade.takeOverAll();
                    subscriptions.billDue();
                })
                .missed(Missed.ALL)
                .without(Rule.Guarantee.EACH_THROWS);

        // Nothing is renewed in the grace period
        final Rule stop = on($.Subscription.cancelled, subscription -> {
            var account = db.get($.Account, subscription.account());
            Upgrade.takeOver(account);
            if (!Boolean.TRUE.equals(account.resubscribed())
                    || subscription.id().equals(account.subscription())) {
                subscriptions.cancel(account.id(), AT_PERIOD_END);
            } else {
                api.slack.send(
                        "billing",
                        account.id() + " has cancelled " + subscription.id() + ", but is still billed for "
                                + account.subscription());
            }
        });

        // A closed account gets its unused days back, and an overdue one stays suspended, whoever has changed it
        final Rule follow = on($.Account.status.changes(), account -> {
            if (account.status() == CANCELLED) {
                subscriptions.cancel(account.id(), NOW);
            } else if (subscriptions.get(account.id()).status() == SubscriptionAccount.Status.SUSPENDED) {
                move(account.id(), ACTIVE, SUSPENDED);
            }
        });

        final Rule deleted = on($.Account.deleted, account -> subscriptions.cancel(account.id(), NOW));

        final Rule discount = on(
                $.Offer.created,
                offer -> subscriptions.discount(offer.account(), offer.id(), offer.percent(), offer.months()));

        final Rule changeCard = on(
                $.Account.changeCard, wanted -> send(withPage(db.get($.Account, wanted.account()), "payment-method")));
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
        // A limit counts the last 30 days
        final Rule use = on($.Account.use, wanted -> {
            var account = db.get($.Account, wanted.account());
            var feature = wanted.feature();
            if (!account.isServedAt(now()) || !check(account, feature)) {
                throw refuse("the account " + account.id() + " needs a plan with " + feature);
            }
            var recent = $.Event.account.is(account.id()).and($.Event.timestamp.above(ago(days(30))));
            long usage =
                    db.count($.Event, where(recent, new Field<Event, String>($.Event, "data.feature").is(feature)));
            long limit = planOf(account).orElseThrow().limitOf(feature);
            if (usage >= limit) {
                throw refuse(
                        "the account " + account.id() + " has used " + feature + " " + limit + " times in 30 days");
            }
            db.create($.Event, new Event(newId(), "feature_used", account.id(), now(), Map.of("feature", feature)));
            send($.Analytics.track, Track.of("activity", account.id()));
            if (usage + 1 == limit) {
                send($.Account.limitReached, new Account.LimitReached(account.id(), feature, limit, limit));
            }
        });

        /** Returns whether an account has a feature. A suspended account, or one without a plan, has none. */
        public static boolean check(Account account, String feature) {
            return planOf(account)
                    .filter(plan -> plan.has(feature) || plan.has("all-features"))
                    .isPresent();
        }

        private static Optional<kontor.subscriptions.Plan> planOf(Account account) {
            return Optional.ofNullable(account.plan())
                    .filter(plan -> plan != FREE && account.status() != SUSPENDED)
                    .map(plan -> subscriptions.planNamed(plan.key()));
        }
    }

    /** The product on sale. */
    record Product(String name, String category) {}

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

    // A production node without a public URL has no links.
    private static Mail withPage(Account account, String template) {
        Upgrade.beforeSubscribing(account);
        var mail = Mail.to(account.address(), template, account);
        try {
            return mail.with("url", subscriptions.link(account.id()));
        } catch (KontorException noAddress) {
            return mail;
        }
    }

    // The other rules and the patterns hear of the page as they do of any other source.
    private static void report(SubscriptionAccount.Changed event, kontor.sdk.words.Event<Subscription.Terms> verb) {
        var account = db.get($.Account, event.account());
        var plan = Plan.valueOf(Objects.requireNonNull(event.plan()).toUpperCase(Locale.ROOT));
        var id = event.kind() == Kind.ENDED && account.subscription() != null
                ? account.subscription()
                : FROM_PAGE + newId();
        var contact =
                new Contact(Objects.requireNonNullElse(account.customer(), account.id()), account.address(), null);
        send(
                verb,
                new Subscription.Terms(
                        id,
                        account.id(),
                        contact,
                        plan,
                        Objects.requireNonNull(event.price()).amount()));
    }

    // The pattern Dunning has its own reasons to suspend an account.
    private static void move(String account, Account.Status from, Account.Status to) {
        db.tryUpdate(
                $.Account,
                account,
                where($.Account.status.is(from), $.Account.overdueSince.missing()),
                $.Account.status.to(to));
    }

    // A credit is worth one euro.
    private static void spendCredits(String account, Money due) {
        long credits = Math.min(
                db.find($.Account, account).map(Account::credits).orElse(0L),
                due.amount().longValue());
        if (credits > 0) {
            db.update($.Account, account, $.Account.credits.minus(credits));
            subscriptions.credit(account, eur(Long.toString(credits)));
        }
    }

    // Calls that were refused because the account was closed are free.
    static long callsOf(String account, Instant from, Instant until) {
        var calls = $.UsageRecord.timestamp.atLeast(from).and($.UsageRecord.timestamp.below(until));
        var refused = $.Event.type
                .is("call_refused")
                .and($.Event.timestamp.atLeast(from))
                .and($.Event.timestamp.below(until));
        return Math.max(
                0,
                db.count($.UsageRecord, where($.UsageRecord.account.is(account), calls))
                        - db.count($.Event, where($.Event.account.is(account), refused)));
    }
}

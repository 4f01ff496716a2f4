package kontor.examples.apifirst;

import static java.time.ZoneOffset.UTC;
import static kontor.examples.vocabulary.Plan.ENTERPRISE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.*;
import static kontor.subscriptions.Plan.included;
import static kontor.subscriptions.Plan.plan;
import static kontor.subscriptions.When.NOW;

import java.time.Instant;
import java.time.YearMonth;
import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Plan;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Rule;
import kontor.sdk.builtin.API.Called;
import kontor.sdk.builtin.API.Response;
import kontor.sdk.builtin.Analytics.Track;
import kontor.sdk.builtin.Usage;
import kontor.sdk.words.Where;
import kontor.subscriptions.Subscriptions;

/**
 * A product that is an API. Endpoints automatically handle authentication, rate limiting, usage tracking and billing.
 */
public final class APIBusiness implements Business {
    // Rate limit and prices of each plan
    static final Subscriptions subscriptions = Subscriptions.of(
                    tier(FREE, 60, 1_000, "0.002"),
                    tier(STARTER, 600, 10_000, "0.001"),
                    tier(PRO, 6_000, 100_000, "0.0005"),
                    tier(ENTERPRISE, 60_000, 1_000_000, "0.0002"))
            .named("api")
            .managed()
            .counting("calls", (account, from, until) -> db.count($.Usage, usageOf(account, from, until)))
            .addresses(account -> db.get($.Account, account).address());

    @Override
    public String name() {
        return "API-First";
    }

    // Every call of /api. Parallel: calls of one account must not take turns.
    final Rule endpoint = on($.API.called, request -> {
                // Authenticate
                var account = user.authenticate(request);

                // A key works only as long as its account
                var known = db.find($.Account, account);
                if (known.isPresent()
                        && (!known.get().isServedAt(now())
                                || subscriptions.get(account).hasOverdueInvoice())) {
                    send($.Analytics.track, Track.of("call_refused", account));
                    return Response.error(402, "this account needs a subscription, or has an overdue invoice");
                }

                // Check rate limit
                var plan = subscriptions.planNamed(
                        known.map(Account::plan).orElse(STARTER).key());
                var allowance = user.within(perMinute(plan.limitOf("calls a minute")), account);
                if (!allowance.allowed()) {
                    return Response.tooManyRequests(allowance);
                }

                // Track usage
                send($.Usage.track, new Usage.Track(account, request.endpoint(), now()));

                // Execute request
                return handleRequest(account, request).with(allowance);
            })
            .parallel();

    // A key without an account is served, so it must not outlive one
    final Rule revoke = on($.Account.deleted, account -> {
        subscriptions.cancel(account.id(), NOW);
        each($.ApiKey, where($.ApiKey.account.is(account.id())), key -> db.delete($.ApiKey, key.id()));
    });

    // Auto-scaling billing: each call costs what the account's plan said at its time
    final Rule enrol = on($.Account.created, account -> follow(account));
    final Rule change = on($.Account.plan.changes(), account -> follow(account));

    final Rule billing = every($.Monthly, () -> {
                Upgrade.takeOverAll();
                subscriptions.billDue();
            })
            .missed(Missed.ALL)
            .without(Rule.Guarantee.EACH_THROWS);

    // Each invoice goes into the company's SQL ledger, exactly once. Other businesses book their own.
    final Rule bookkeeping = on($.Invoice.created, invoice -> {
                api.sqlOrEmbedded("ledger").transaction("post", connection -> Ledger.post(connection, invoice));
            })
            .when(invoice -> subscriptions.hasBilled(invoice) || Upgrade.hasBilled(invoice));

    // A cancelled account has no plan, and keeps its last one.
    private static void follow(Account account) {
        Upgrade.takeOver(account);
        if (account.plan() != null) {
            subscriptions.subscribe(account.id(), account.plan().key());
        }
    }

    // The product itself
    private static Response handleRequest(String account, Called request) {
        var method = request.method() == null ? "GET" : request.method();
        return switch (method + " " + request.endpoint()) {
            case "GET /v1/report" ->
                Response.ok(new Report(
                        account,
                        monthStart(),
                        db.countBy($.Usage.endpoint, usageOf(account, monthStart(), in(days(1))))));
            case "GET /v1/echo" -> Response.ok(request.query());
            case "POST /v1/echo" -> Response.ok(request.body());
            default ->
                Response.error(
                        404,
                        "there is no " + method + " " + request.endpoint()
                                + "; there are GET /v1/report, GET /v1/echo and POST /v1/echo");
        };
    }

    /** An account's calls in this month so far, by endpoint. */
    record Report(String account, Instant since, Map<String, Long> calls) {}

    private static kontor.subscriptions.Plan tier(Plan plan, long callsPerMinute, long calls, String price) {
        return plan(plan.key())
                .monthly(eur("0"))
                .byCalendar()
                .limit("calls a minute", callsPerMinute)
                .metered("calls", included(calls), eur(price));
    }

    static Where<Usage> usageOf(String account, Instant from, Instant until) {
        return where($.Usage.account.is(account), $.Usage.timestamp.atLeast(from), $.Usage.timestamp.below(until));
    }

    static Instant monthStart() {
        return YearMonth.from(now().atZone(UTC)).atDay(1).atStartOfDay(UTC).toInstant();
    }
}

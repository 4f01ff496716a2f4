package kontor.examples.apifirst;

import static java.time.ZoneOffset.UTC;
import static kontor.examples.vocabulary.Plan.ENTERPRISE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Plan;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Rate;
import kontor.sdk.Rule;
import kontor.sdk.builtin.API.Called;
import kontor.sdk.builtin.API.Response;
import kontor.sdk.builtin.Analytics.Track;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment.Charge;
import kontor.sdk.builtin.Usage;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/**
 * A product that is an API. Endpoints automatically handle authentication, rate limiting, usage tracking and billing.
 */
public final class APIBusiness implements Business {
    // Rate limit and prices of each plan
    static final Map<Plan, Tier> plans = Map.of(
            FREE, new Tier(perMinute(60), 1_000, money("0.002")),
            STARTER, new Tier(perMinute(600), 10_000, money("0.001")),
            PRO, new Tier(perMinute(6_000), 100_000, money("0.0005")),
            ENTERPRISE, new Tier(perMinute(60_000), 1_000_000, money("0.0002")));

    private static final String CARRIED = "Carried forward";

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
                if (known.isPresent() && !known.get().isServedAt(now())) {
                    send($.Analytics.track, Track.of("call_refused", account));
                    return Response.error(402, "this account needs a subscription, or has an overdue invoice");
                }

                // Check rate limit
                var allowance = user.within(
                        tierOf(known.map(Account::plan).orElse(null)).rate(), account);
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
    final Rule revoke = on(
            $.Account.deleted,
            account -> each($.ApiKey, where($.ApiKey.account.is(account.id())), key -> db.delete($.ApiKey, key.id())));

    // Auto-scaling billing: for each account the calls of the month that has ended
    final Rule billing = every($.Monthly, () -> {
                var month = YearMonth.from(now().atZone(UTC)).minusMonths(1);

                each($.Account, account -> {
                    var usage = db.count($.Usage, usageOf(account.id(), month));
                    if (usage > 0) {
                        var plan = account.plan() == null ? account.endedPlan() : account.plan();
                        var calls = new Invoice.Item("API calls", calculateCharge(usage, plan), usage);
                        var invoice = send($.Invoice.create, invoiceFor(account.id(), month + "-api", calls));

                        // The pattern Dunning takes over if this fails
                        send($.Payment.charge, new Charge(invoice.id()));
                    }
                });
            })
            .missed(Missed.ALL);

    // Each invoice goes into the company's SQL ledger, exactly once. Other businesses book their own.
    final Rule bookkeeping = on($.Invoice.created, invoice -> {
                api.sqlOrEmbedded("ledger").transaction("post", connection -> Ledger.post(connection, invoice));
            })
            .when(invoice -> invoice.id().endsWith("-api"));

    // Stripe refuses less than 0.50, so such an amount moves to the account's next invoice.
    private static Invoice.Create invoiceFor(String account, String period, Invoice.Item calls) {
        var earlier =
                where($.Invoice.account.is(account), $.Invoice.period.contains("-api"), $.Invoice.period.below(period));
        var brought = db.first($.Invoice, earlier, $.Invoice.period.descending()).stream()
                .flatMap(last -> last.items().stream())
                .filter(item -> item.description().equals(CARRIED))
                .map(item -> new Invoice.Item("Brought forward", item.amount().negate(), null));
        var items = new ArrayList<>(List.of(calls));
        brought.forEach(items::add);
        var total = items.stream().map(Invoice.Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        if (total.signum() > 0 && total.compareTo(money("0.50")) < 0) {
            items.add(new Invoice.Item(CARRIED, total.negate(), null));
            total = BigDecimal.ZERO;
        }
        return new Invoice.Create(account, total, items, period);
    }

    // The product itself
    private static Response handleRequest(String account, Called request) {
        var method = request.method() == null ? "GET" : request.method();
        return switch (method + " " + request.endpoint()) {
            case "GET /v1/report" -> Response.ok(report(account));
            case "GET /v1/echo" -> Response.ok(request.query());
            case "POST /v1/echo" -> Response.ok(request.body());
            default ->
                Response.error(
                        404,
                        "there is no " + method + " " + request.endpoint()
                                + "; there are GET /v1/report, GET /v1/echo and POST /v1/echo");
        };
    }

    // An account's calls in this month so far, by endpoint
    private static Report report(String account) {
        var month = YearMonth.from(now().atZone(UTC));
        return new Report(account, startOf(month), db.countBy($.Usage.endpoint, usageOf(account, month)));
    }

    // The exact charge for calls beyond the included ones
    static BigDecimal calculateCharge(long usage, @Nullable Plan plan) {
        var tier = tierOf(plan);
        var charged = Math.max(0, usage - tier.included());
        return tier.price().multiply(BigDecimal.valueOf(charged)).setScale(2, RoundingMode.HALF_UP);
    }

    /**
     * The limits and prices of a plan.
     *
     * @param rate the rate limit
     * @param included the free calls per month
     * @param price the price of each further call
     */
    record Tier(Rate rate, long included, BigDecimal price) {}

    /**
     * The response of {@code GET /v1/report}.
     *
     * @param account the account
     * @param since the beginning of the month
     * @param calls the number of calls, by endpoint
     */
    record Report(String account, Instant since, Map<String, Long> calls) {}

    // An account without a plan is treated like a new one.
    private static Tier tierOf(@Nullable Plan plan) {
        return Objects.requireNonNull(plans.get(plan == null ? STARTER : plan));
    }

    private static Where<Usage> usageOf(String account, YearMonth month) {
        return where(
                $.Usage.account.is(account),
                $.Usage.timestamp.atLeast(startOf(month)),
                $.Usage.timestamp.below(startOf(month.plusMonths(1))));
    }

    private static Instant startOf(YearMonth month) {
        return month.atDay(1).atStartOfDay(UTC).toInstant();
    }
}

package kontor.ingress.routes.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.Call;
import kontor.ingress.http.PublicPage;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Futures;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.where.Filter;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Advanced;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.words.Condition.Operator;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** {@code /pay/{token}}: leads a customer to Stripe Checkout, and shows what has become of their payment. */
@ApiStatus.Internal
public final class CheckoutRoutes {
    private static final String PATH = StripeCheckout.PATH + "{token}";

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** A late answer lets the next visit through to a slow Stripe, and a refusal spares each reload a failed run. */
    private static final Duration ANSWER_LIFETIME = Duration.ofSeconds(30);

    private static final int MAX_UNANSWERED = 10_000;

    private final ApiContext context;
    private final AnonymousLimit limit;
    private final BiFunction<String, Map<String, ?>, String> texts;

    /** A reload repeats the message, and so waits for the same run instead of queueing another. */
    private final Map<Advance, Message> unanswered = new ConcurrentHashMap<>();

    public CheckoutRoutes(ApiContext context, AnonymousLimit limit, BiFunction<String, Map<String, ?>, String> texts) {
        this.context = context;
        this.texts = texts;
        this.limit = limit;
    }

    public List<Route> routes() {
        var noun = context.model().noun($.CheckoutLink.name());
        if (noun == null || noun.shape().type() != CheckoutLink.class) {
            return List.of();
        }
        var visit = new Route.Doc(
                "A checkout link: leads to Stripe's page while it is open, and otherwise shows its status",
                List.of(),
                null,
                303,
                null);
        var status = new Route.Doc("The page with the status of a checkout link", List.of(), null, 200, null);
        return List.of(
                Route.of("GET", PATH, visit, call -> limit.refusal(call).orElseGet(() -> open(call, Reason.VISIT)))
                        .needs(RequiredAccess.NO_CREDENTIAL),
                Route.of(
                                "GET",
                                PATH + StripeCheckout.RETURNED,
                                status,
                                call -> limit.refusal(call).orElseGet(() -> open(call, Reason.LOOK)))
                        .needs(RequiredAccess.NO_CREDENTIAL));
    }

    private Reply open(Call call, Reason reason) {
        var token = PageInput.token(call);
        var link = token == null ? null : find(token);
        var language = link == null || link.page().locale() == null
                ? PageInput.language(call)
                : link.page().locale();
        var page = new CheckoutPage(
                (reason == Reason.LOOK ? "../" : "./") + token, context.clock().instant(), language, texts);
        if (link == null) {
            return page.invalid();
        }
        if (link.status().isClosed() || call.method().equals("HEAD")) {
            return page.status(link);
        }
        if (isSwitchedOff() || !(advance(call, Advance.of(link.id(), reason)) instanceof Outcome.Done(var value))) {
            // An open link may have been paid, so its page must not ask for money.
            return link.isOpen() ? page.unavailable() : page.status(link);
        }
        var after = Objects.requireNonNull(Json.as(value, Advanced.class));
        if (!Objects.equals(token, after.link().token())) {
            // Its invoice has passed to another customer.
            return page.invalid();
        }
        return after.sessionUrl() == null ? page.status(after.link()) : PublicPage.redirect(after.sessionUrl());
    }

    private boolean isSwitchedOff() {
        var pause = context.gateway().nodePause();
        return pause.state().paused() || pause.refusalOfCall("stripe", StripeCheckout.LIST) != null;
    }

    private @Nullable CheckoutLink find(String token) {
        var hasToken = new Filter.Compare("token", Operator.EQ, Json.of(token));
        var rows = Futures.await(context.store().rows($.CheckoutLink.name(), hasToken, List.of(), 1, null))
                .items();
        return rows.isEmpty()
                ? null
                : Json.as(Objects.requireNonNull(rows.getFirst().entity().state()), CheckoutLink.class);
    }

    private @Nullable Outcome advance(Call call, Advance step) {
        if (unanswered.size() > MAX_UNANSWERED) {
            unanswered.clear();
        }
        var asked = context.clock().instant();
        var message = unanswered.computeIfAbsent(step, _ -> message(call, step));
        var admitted = context.submitter().submit(message, PATIENCE, false);
        if (admitted.answer() == null && !admitted.done()) {
            return null;
        }
        var isDone = admitted.answer() instanceof Outcome.Done;
        var lifetime = isDone && step.reason() == Reason.LOOK ? PATIENCE : ANSWER_LIFETIME;
        var isStale = message.time().plus(lifetime).isBefore(asked);
        if (isDone || isStale) {
            unanswered.remove(step, message);
        }
        return isStale ? advance(call, step) : admitted.answer();
    }

    private Message message(Call call, Advance step) {
        var inbound = new Inbound(
                context.ids().next(),
                "/pay",
                $.CheckoutLink.advance.name(),
                null,
                context.clock().instant(),
                Json.of(step),
                "",
                "link:customer",
                call.traceparent());
        return Admission.admitInternal(context.model(), inbound);
    }
}

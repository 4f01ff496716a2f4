package kontor.ingress.routes.entities;

import static kontor.kernel.text.Html.escape;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.Call;
import kontor.ingress.http.PublicPage;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.access.Signer;
import kontor.kernel.access.UnsubscribeSignatures;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.model.Json;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Unsubscribed;
import org.jetbrains.annotations.ApiStatus;

/** {@code /unsubscribe/{member}/{signature}}: only a POST unsubscribes (RFC 8058), because mail scanners open links. */
@ApiStatus.Internal
public final class UnsubscribeRoutes {
    private static final String PATH = UnsubscribeSignatures.PATH + "{member}/{signature}";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ApiContext context;
    private final UnsubscribeSignatures signatures;
    private final AnonymousLimit limit;

    public UnsubscribeRoutes(ApiContext context, Signer signer, AnonymousLimit limit) {
        this.context = context;
        this.signatures = new UnsubscribeSignatures(signer);
        this.limit = limit;
    }

    public List<Route> routes() {
        var show =
                new Route.Doc("The page behind a mail's unsubscribe link; changes nothing", List.of(), null, 200, null);
        var use = new Route.Doc("Sends Email.unsubscribed for the reader of a mail", List.of(), null, 200, null);
        return List.of(
                Route.of("GET", PATH, show, call -> verified(call, UnsubscribeRoutes::question))
                        .needs(RequiredAccess.NO_CREDENTIAL),
                Route.of("POST", PATH, use, call -> verified(call, event -> unsubscribe(call, event)))
                        .needs(RequiredAccess.NO_CREDENTIAL));
    }

    // A mail provider posts for all of its users from a few addresses, so a valid link has a limit of its own.
    private Reply verified(Call call, Function<Unsubscribed, Reply> then) {
        var signature = call.variable("signature");
        return signatures
                .verify(call.variable("member"), signature)
                .map(event -> limit.refusal(signature).orElseGet(() -> then.apply(event)))
                .orElseGet(() -> limit.refusal(call).orElseGet(PublicPage::invalid));
    }

    private static Reply question(Unsubscribed event) {
        return PublicPage.page(
                200,
                "Unsubscribe",
                "<p>Do you want to stop getting " + mails(event) + "?</p>"
                        + "<form method=\"post\" class=\"answers\"><button>Unsubscribe</button></form>");
    }

    private Reply unsubscribe(Call call, Unsubscribed event) {
        var inbound = new Inbound(
                context.ids().next(),
                "/unsubscribe",
                $.Email.unsubscribed.name(),
                null,
                context.clock().instant(),
                Json.of(event),
                "",
                "link:reader",
                call.traceparent());
        var admitted = context.submitter().submit(Admission.admit(context.model(), inbound), PATIENCE, true);
        return admitted.runs().isEmpty()
                ? PublicPage.page(501, "We could not unsubscribe you", "<p>Please contact the sender of the mail.</p>")
                : PublicPage.page(200, "You are unsubscribed", "<p>We will stop sending you " + mails(event) + ".</p>");
    }

    private static String mails(Unsubscribed event) {
        return "the mails of the list <strong>" + escape(event.list()) + "</strong>";
    }
}

package kontor.ingress.routes.entities;

import java.nio.charset.StandardCharsets;
import java.util.List;
import kontor.ingress.http.Call;
import kontor.ingress.http.PublicPage;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.kernel.port.StripeCheckout;
import org.jetbrains.annotations.ApiStatus;

/** Serves the sandbox's payment page on the node's port, which survives a restart and is reachable from outside a container. */
@ApiStatus.Internal
public final class SandboxRoute {
    /** The path of a page, before its session's id. */
    public static final String PATH = StripeCheckout.PATH + "sandbox/checkout/";

    private static final int MAX_FORM = 1024;

    private volatile Pages pages = (_, _, _) -> PublicPage.invalid();

    /** Answers a request for the page of a session. */
    @FunctionalInterface
    public interface Pages {
        Reply answer(String method, String session, String form);
    }

    public void serve(Pages sandbox) {
        pages = sandbox;
    }

    public Route route() {
        var doc = new Route.Doc("The sandbox's payment page", List.of(), null, 200, null);
        return Route.of("*", PATH + "{session}", doc, this::answer).needs(RequiredAccess.NO_CREDENTIAL);
    }

    /** Returns a page; the body of a redirect is its target. */
    public static Reply reply(int status, String type, String body) {
        return status == 303 ? PublicPage.redirect(body) : Reply.text(status, type, body);
    }

    private Reply answer(Call call) {
        return pages.answer(
                call.method(), call.variable("session"), new String(call.body(MAX_FORM), StandardCharsets.UTF_8));
    }
}

package kontor.ingress.routes.entities;

import java.util.List;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.Call;
import kontor.ingress.http.Prefer;
import kontor.ingress.http.PublicPage;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.sdk.pages.PageRequest;
import kontor.sdk.pages.PageResponse;
import kontor.sdk.pages.Pages;
import org.jetbrains.annotations.ApiStatus;

/** {@code /pages/{name}/{token}}: the pages that rules serve. */
@ApiStatus.Internal
public final class PageRoutes {
    private static final String PATH = Pages.PATH + "{name}/{token}";

    private final ApiContext context;
    private final AnonymousLimit limit;

    public PageRoutes(ApiContext context, AnonymousLimit limit) {
        this.context = context;
        this.limit = limit;
    }

    public List<Route> routes() {
        return List.of(
                route("GET", "A page that a rule serves behind a secret link"),
                route("POST", "Submits a form of such a page"));
    }

    private Route route(String method, String summary) {
        return Route.of(
                        method,
                        PATH,
                        new Route.Doc(summary, List.of(), null, 200, null),
                        call -> limit.refusal(call).orElseGet(() -> serve(call)))
                .needs(RequiredAccess.NO_CREDENTIAL);
    }

    private Reply serve(Call call) {
        var type = Pages.typeOf(call.variable("name"));
        var token = PageInput.token(call);
        if (token == null || context.model().answering(type) == null) {
            return PublicPage.invalid();
        }
        boolean isPost = call.method().equals("POST");
        var request = new PageRequest(
                token, isPost, isPost ? PageInput.form(call) : call.query().joined(), PageInput.language(call));
        var inbound = new Inbound(
                context.ids().next(),
                "/pages",
                type,
                null,
                context.clock().instant(),
                Json.of(request),
                "",
                "link:visitor",
                call.traceparent());
        var admitted =
                context.submitter().submit(Admission.admitInternal(context.model(), inbound), Prefer.MAX_WAIT, true);
        return admitted.answer() instanceof Outcome.Done(var value)
                        && Json.as(value, PageResponse.class) instanceof PageResponse response
                ? reply(response)
                : PublicPage.tryAgain(503);
    }

    private static Reply reply(PageResponse response) {
        if (response.location() instanceof String url) {
            return PublicPage.redirect(url.replaceAll("\\p{Cntrl}", ""));
        }
        return response.html() == null
                ? PublicPage.invalid()
                : PublicPage.rendered(response.status(), response.language(), response.html());
    }
}

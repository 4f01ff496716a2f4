package kontor.ingress.openapi;

import java.util.List;
import java.util.function.BooleanSupplier;
import kontor.ingress.bodies.Bodies.AnyObject;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.kernel.model.Model;

/** {@code GET /openapi.json}: describes the other routes, as far as the caller may use them. */
public final class OpenApiRoutes {
    private final Model model;
    private final BooleanSupplier open;
    private final List<Route> described;

    /** Describes these routes; {@code open} says whether a caller on this machine needs no credential. */
    public OpenApiRoutes(Model model, BooleanSupplier open, List<Route> described) {
        this.model = model;
        this.open = open;
        this.described = List.copyOf(described);
    }

    public List<Route> routes() {
        var doc = new Route.Doc("This description", List.of(), null, 200, AnyObject.class);
        return List.of(Route.of("GET", "/openapi.json", doc, this::describe).needs(RequiredAccess.ANY_CALLER));
    }

    private Reply describe(Call call) {
        var document = new OpenApi(model, open.getAsBoolean(), call.rights()).document(described);
        if (!call.prefix().isEmpty()) {
            document.putArray("servers").addObject().put("url", call.prefix());
        }
        return Reply.json(200, document);
    }
}

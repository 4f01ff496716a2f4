package kontor.ingress.routes.entities;

import java.util.List;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.port.Futures;

/** {@code /verify}: checks that the stored histories have not been altered. */
public final class VerifyRoutes {
    private final ApiContext context;

    @Schema(name = "Verification")
    record Verification(boolean intact, List<String> problems) {}

    public VerifyRoutes(ApiContext context) {
        this.context = context;
    }

    public List<Route> routes() {
        return List.of(Route.get(
                        "/verify",
                        "Checks the hash chain and the row of every entity",
                        Verification.class,
                        this::verify,
                        "noun")
                .needs(RequiredAccess.READ_ALL));
    }

    private Reply verify(Call call) {
        var name = call.query().text("noun");
        var problems = Futures.await(context.store()
                .problems(name == null ? null : context.noun(name).name()));
        return Reply.json(200, new Verification(problems.isEmpty(), problems));
    }
}

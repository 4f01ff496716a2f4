package kontor.ingress.routes.operations;

import java.time.Instant;
import java.util.List;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.kernel.port.NodePause;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pause of the node, and the list that a person reads before ending it. */
public final class PauseRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(PauseRoutes.class);

    private final NodePause pause;

    @Schema(name = "Pause")
    record Pause(
            boolean paused,
            @Omitted NodePause.@Nullable Cause cause,

            @Schema("When it was last paused or resumed") @Nullable
            Instant since,

            @Schema("The caller who resumed it") @Nullable String by) {
        Pause(NodePause.State state) {
            this(state.paused(), state.cause(), state.since(), state.by());
        }
    }

    @Schema(name = "Abandoned")
    record Abandoned(List<NodePause.Item> items, @Nullable String cursor, NodePause.@Nullable Restore restore) {}

    public PauseRoutes(NodePause pause) {
        this.pause = pause;
    }

    public List<Route> routes() {
        var resume = new Route.Doc("Lets a paused node and its cluster run rules", List.of(), null, 200, Pause.class);
        return List.of(
                Route.get(
                                "/pause",
                                "Whether the node is paused",
                                Pause.class,
                                _ -> Reply.json(200, new Pause(pause.state())))
                        .needs(RequiredAccess.READ_NODE),
                Route.of("POST", "/resume", resume, this::resume),
                Route.get(
                        "/abandoned",
                        "The calls and withdrawals of the timeline that the last restore left",
                        Abandoned.class,
                        this::abandoned,
                        "limit",
                        "cursor"));
    }

    private Reply resume(Call call) {
        var before = pause.state();
        var state = pause.resume(call.by());
        if (before.paused()) {
            LOG.info("{} has resumed the node", call.by() == null ? "a caller" : call.by());
        }
        return Reply.json(200, new Pause(state));
    }

    private Reply abandoned(Call call) {
        var after = call.query().number("cursor", 0);
        var listing = pause.abandoned(after == null ? 0 : after, call.query().limit());
        return Reply.json(200, new Abandoned(listing.items(), listing.cursor(), listing.restore()));
    }
}

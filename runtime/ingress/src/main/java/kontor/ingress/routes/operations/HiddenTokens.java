package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.http.Call;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.access.Permission;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.provision.Secrets;
import kontor.kernel.run.RandomTokens;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;

/** Takes the {@link RandomTokens} of a run and of its parents out of the reply to one request. */
final class HiddenTokens {
    private final ApiContext context;
    private final boolean administers;
    private final Map<String, List<StepRecord>> drawsByRun = new HashMap<>();

    HiddenTokens(ApiContext context, Call call) {
        this.context = context;
        this.administers = call.rights().has(Permission.ADMINISTER);
    }

    /** Returns a run as people see it, whoever they are. */
    Object inView(RunWithSteps run, RunViews.Run view) {
        var draws = drawsOf(run);
        return draws.isEmpty() ? view : struck(draws, Bodies.tree(view));
    }

    /** Returns a list of runs as people see it. Only a result can hold a value, since errors are recorded without them. */
    JsonNode inList(RunsRoutes.Runs runs) {
        var tree = Bodies.tree(runs);
        for (var item : tree.path("items")) {
            if (item instanceof ObjectNode run && RandomTokens.mayBeIn(run.path("result"))) {
                run.set("result", struck(drawsOf(run.path("id").asText()), run.path("result")));
            }
        }
        return tree;
    }

    /** Changes the recorded runs anywhere in a tree, unless the caller is an administrator. Returns the tree. */
    JsonNode inRecords(JsonNode tree) {
        if (administers) {
            return tree;
        }
        if (!(tree instanceof ObjectNode record && tree.has("steps") && tree.has("run"))) {
            tree.forEach(this::inRecords);
        } else if (tree.get("run").hasNonNull("row")
                || tree.findValuesAsText("target").stream().anyMatch(RandomTokens::isDrawnBy)) {
            var draws = drawsOf(tree.at("/run/id").asText());
            if (!draws.isEmpty()) {
                record.setAll((ObjectNode) struck(draws, record));
                record.path("steps").forEach(HiddenTokens::dropDigests);
                record.path("message").findValues("prefix").forEach(steps -> steps.forEach(HiddenTokens::dropDigests));
            }
        }
        return tree;
    }

    // A code could be found by trying all of them against a digest. Without the hash, a replay compares the requests.
    private static void dropDigests(JsonNode recorded) {
        if (recorded instanceof ObjectNode step && step.has("hash")) {
            if (step.path("request") instanceof ObjectNode request) {
                request.remove(StepArguments.MEMBER);
            }
            if ((step.path("target").asText() + step.path("request")).contains("[secret ")) {
                step.put("hash", "");
            }
        }
    }

    private static JsonNode struck(List<StepRecord> draws, JsonNode value) {
        var secrets = new Secrets(Map.of());
        RandomTokens.hide(draws, secrets);
        return secrets.struckIn(value);
    }

    private List<StepRecord> drawsOf(String run) {
        var draws = drawsByRun.get(run);
        if (draws == null) {
            draws = Futures.await(context.store().run(run)).map(this::drawsOf).orElse(List.of());
            drawsByRun.put(run, draws);
        }
        return draws;
    }

    private List<StepRecord> drawsOf(RunWithSteps found) {
        var draws = new ArrayList<>(found.steps());
        draws.removeIf(step -> !RandomTokens.isDrawnBy(step.target()));
        if (found.run().row() != null) {
            draws.addAll(drawsOf(EachPage.parentOf(found.run())));
        }
        return draws;
    }
}

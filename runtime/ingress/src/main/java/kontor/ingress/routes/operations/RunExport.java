package kontor.ingress.routes.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.release.Inventory;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.OpenRun;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Writes a run for a replay in a test, as JSON lines: the run itself, the runs above it, and all its branches. */
public final class RunExport {
    private final ApiContext context;
    private final RunBranches branches;
    private final Inventory inventory;

    /** The inventory has a run as its code reads it. The other routes show it as people do, with quotations decrypted. */
    public RunExport(ApiContext context, Inventory inventory) {
        this.context = context;
        this.inventory = inventory;
        this.branches = new RunBranches(context);
    }

    public Route route() {
        var doc = new Route.Doc(
                "A run with its parents and branches as JSON lines, for a replay in a test",
                List.of(),
                null,
                200,
                null);
        return Route.of("GET", "/runs/{id}/export", doc, call -> of(call.variable("id")))
                .needs(RequiredAccess.READ_ALL);
    }

    private Reply of(String id) {
        var asked = inventory
                .run(id)
                .orElseThrow(() ->
                        new KontorException(Code.NOT_FOUND, "there is no run '" + id + "'; GET /runs lists them"));
        // The member of a batch executes no code.
        var leader = BatchSteps.leaderOf(asked.steps());
        var run = leader == null ? asked : inventory.run(leader.run()).orElse(asked);
        var now = context.clock().instant();
        return Reply.streamed("application/x-ndjson", out -> {
            write(run, now, out);
            for (var above = parentOf(run); above.isPresent(); above = parentOf(above.get())) {
                write(above.get(), now, out);
            }
            writeBranches(run, now, out);
        });
    }

    private void writeBranches(OpenRun parent, Instant now, OutputStream out) throws IOException {
        for (var id : branches.of(parent.run().id(), parent.steps(), _ -> true)) {
            var branch = inventory.run(id).orElse(null);
            if (branch != null) {
                write(branch, now, out);
                writeBranches(branch, now, out);
            }
        }
    }

    private Optional<OpenRun> parentOf(OpenRun run) {
        return Optional.ofNullable(run.absentParent()).flatMap(inventory::run);
    }

    private static void write(OpenRun run, Instant now, OutputStream out) throws IOException {
        out.write((run.exported(now) + "\n").getBytes(UTF_8));
    }
}

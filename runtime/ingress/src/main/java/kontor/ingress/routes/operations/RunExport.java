package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.file.FileIds;
import kontor.kernel.model.Json;
import kontor.kernel.release.Inventory;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.OpenRun;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Writes a run for a replay in a test, as JSON lines: the run itself, the runs above it, its branches, and their files. */
public final class RunExport {
    private static final long MAX_FILE_BYTES = 32L << 20;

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
        return Reply.streamed("application/x-ndjson", out -> new Lines(out, now).writeAll(run));
    }

    private final class Lines {
        private final OutputStream out;
        private final Instant now;
        private final Set<String> files = new LinkedHashSet<>();

        Lines(OutputStream out, Instant now) {
            this.out = out;
            this.now = now;
        }

        void writeAll(OpenRun run) throws IOException {
            writeRun(run.exported(now).put("asked", true));
            for (var above = parentOf(run); above.isPresent(); above = parentOf(above.get())) {
                writeRun(above.get().exported(now));
            }
            writeBranches(run);
            long room = MAX_FILE_BYTES;
            for (var id : files) {
                room -= writeFile(id, room);
            }
        }

        private Optional<OpenRun> parentOf(OpenRun run) {
            return Optional.ofNullable(run.absentParent()).flatMap(inventory::run);
        }

        private void writeBranches(OpenRun parent) throws IOException {
            for (var id : branches.of(parent.run().id(), parent.steps(), _ -> true)) {
                var branch = inventory.run(id).orElse(null);
                if (branch != null) {
                    writeRun(branch.exported(now));
                    writeBranches(branch);
                }
            }
        }

        private void writeRun(JsonNode line) throws IOException {
            FileIds.forEachMentioned(line, files::add);
            write(line);
        }

        /** Returns the size of the file, or 0 if it is left out. */
        private long writeFile(String id, long room) throws IOException {
            try {
                var about = context.files().about(id);
                if (about.size() > room) {
                    return 0;
                }
                try (var content = context.files().open(id)) {
                    write(Json.object().put("content", content.readAllBytes()).set("file", Json.of(about)));
                }
                return about.size();
            } catch (KontorException e) {
                // The file was deleted or erased, or its place is unreachable. A replay that needs it says so.
                return 0;
            }
        }

        private void write(JsonNode line) throws IOException {
            out.write(Json.bytes(line));
            out.write('\n');
        }
    }
}

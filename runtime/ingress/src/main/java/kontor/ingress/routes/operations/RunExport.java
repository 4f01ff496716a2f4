package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import kontor.ingress.http.Call;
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

    /** The refusals of a file that does not exist. A replay that needs it says so. */
    private static final Set<String> ABSENT = Code.ids(Code.NO_SUCH_FILE, Code.FILE_FORGOTTEN, Code.NO_PLACE_FOR_FILES);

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
        return Route.of("GET", "/runs/{id}/export", doc, this::of).needs(RequiredAccess.READ_ALL);
    }

    private Reply of(Call call) throws IOException {
        var id = call.variable("id");
        var asked = inventory
                .run(id)
                .orElseThrow(() ->
                        new KontorException(Code.NOT_FOUND, "there is no run '" + id + "'; GET /runs lists them"));
        // The member of a batch executes no code.
        var leader = BatchSteps.leaderOf(asked.steps());
        var run = leader == null ? asked : inventory.run(leader.run()).orElse(asked);
        var now = context.clock().instant();
        // The files are read first, so that a failure of their storage is answered with a problem.
        var mentioned = new LinkedHashSet<String>();
        if (!"return=minimal".equals(call.header(HeaderNames.create("Prefer")))) {
            forEachLine(run, now, line -> FileIds.forEachMentioned(line, mentioned::add));
        }
        var files = read(mentioned);
        var tokens = new HiddenTokens(context, call);
        return Reply.streamed("application/x-ndjson", out -> {
            forEachLine(run, now, line -> write(tokens.inRecords(line), out));
            files.forEach(line -> write(line, out));
        });
    }

    private void forEachLine(OpenRun run, Instant now, Consumer<JsonNode> action) {
        action.accept(run.exported(now).put("asked", true));
        for (var above = parentOf(run); above.isPresent(); above = parentOf(above.get())) {
            action.accept(above.get().exported(now));
        }
        forEachBranch(run, branch -> action.accept(branch.exported(now)));
    }

    private Optional<OpenRun> parentOf(OpenRun run) {
        return Optional.ofNullable(run.absentParent()).flatMap(inventory::run);
    }

    private void forEachBranch(OpenRun parent, Consumer<OpenRun> action) {
        for (var id : branches.of(parent.run().id(), parent.steps(), _ -> true)) {
            inventory.run(id).ifPresent(action.andThen(branch -> forEachBranch(branch, action)));
        }
    }

    private List<JsonNode> read(Collection<String> files) throws IOException {
        var lines = new ArrayList<JsonNode>();
        long room = MAX_FILE_BYTES;
        for (var id : files) {
            try {
                var about = context.files().about(id);
                if (about.size() <= room) {
                    try (var content = context.files().open(id)) {
                        lines.add(Json.object()
                                .put("content", content.readAllBytes())
                                .set("file", Json.of(about)));
                    }
                    room -= about.size();
                }
            } catch (KontorException e) {
                if (!ABSENT.contains(e.code())) {
                    throw e;
                }
            }
        }
        return lines;
    }

    private static void write(JsonNode line, OutputStream out) {
        try {
            out.write(Json.bytes(line));
            out.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

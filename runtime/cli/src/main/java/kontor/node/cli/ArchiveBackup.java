package kontor.node.cli;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.config.FilesSection;
import kontor.node.config.NodeConfig;
import kontor.node.move.CarriedFiles;
import kontor.node.move.CopiedParts;
import kontor.node.move.CopiedParts.LeftOut;
import kontor.node.move.CopiedParts.Outcome;
import kontor.node.move.EmbeddedDatabases;
import kontor.node.move.NodePresence;
import kontor.node.ownership.Declarations;
import kontor.node.restore.Timelines;
import kontor.sdk.spi.Code;
import kontor.store.content.BackedUpFiles;
import kontor.store.cut.Archives;
import kontor.store.cut.ClusterBackup;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyMirror;
import kontor.store.place.Place;
import kontor.store.place.Places;

/**
 * The backup of a shared store, for {@code ./kontor backup}.
 *
 * @param acceptsLoss whether an incomplete archive may replace older ones
 */
record ArchiveBackup(NodeConfig config, Place place, boolean acceptsLoss, PrintWriter err) {
    private static final int KIB = 1024;
    private static final Duration FOREVER = ChronoUnit.MILLENNIA.getDuration();

    /** Makes an archive. An incomplete one is kept for its rows, and nothing that an older one needs is deleted for it. */
    MadeBackup make(boolean json) {
        var progress = new Progress(err);
        progress.done("copying " + config.store().place() + " to " + Text.plain(place.address()));
        try (var store = config.store().asItIs(config.site());
                var keys = new KeyMirror(config.personalKeys(), place)) {
            // The archive of a half-filled or abandoned store would be the newest, and in time replace all good ones.
            NodePresence.requireUnmarked(store);
            NodePresence.requireNoOlderNode(store, Code.NO_CONSISTENT_CUT, progress::done);
            new Declarations(config, store, progress::done).requireDestination(place);
            var files = new CarriedFiles(store, config.personalKeys(), spool());
            var copies = new BackedUpFiles(place);
            var parts = new AtomicReference<>(new CopiedParts());
            Runnable beside = () -> parts.set(new CopiedParts().copy(part -> switch (part) {
                case ROWS -> Outcome.COPIED; // by ClusterBackup, between its two runs of this
                case KEYS -> {
                    keys.flushFor(store);
                    yield Outcome.COPIED;
                }
                case FILES ->
                    Outcome.unless(files.copy(() -> CarriedFiles.placeOf(config), copies::place).stream()
                            .toList());
                case DATABASES -> databases(store);
            }));
            Supplier<CopiedParts> copied = () -> Objects.requireNonNull(parts.get());
            BooleanSupplier counts = () -> acceptsLoss || copied.get().isComplete();
            var retention = config.source().duration("backup.retention");
            var result = new ClusterBackup(
                            store,
                            config.site().shards(),
                            Timelines.findStore(store.plain()).orElse(""),
                            place,
                            retention)
                    .make(beside, counts, progress::update, notice -> progress.done(Text.plain(notice)));
            files.prune(copies, Instant.now(), counts.getAsBoolean() ? retention : FOREVER);
            if (!isKnownToNodes() && keys.hasKeys()) {
                progress.done(Code.FORGETTING_NOT_IN_BACKUP + " this destination is not backup.to, so an erased person"
                        + " stays readable in it until the next backup to it; set backup.to on the nodes and here");
            }
            return new MadeBackup(json ? json(result, copied.get()) : text(result), copied.get());
        } finally {
            progress.clear();
        }
    }

    private Outcome databases(JournalStore store) {
        var names = new EmbeddedDatabases(config, store.plain()).names();
        return names.isEmpty()
                ? Outcome.COPIED
                : new LeftOut("an archive does not include " + EmbeddedDatabases.describe(names)
                        + ", because each node has its own; configure a database server as kontor.sql."
                        + names.getFirst());
    }

    // A container's temporary folder may be smaller than a file. The machine of a backup may have no data folder.
    private Path spool() {
        return Files.isWritable(config.data())
                ? FilesSection.spool(config)
                : Path.of(System.getProperty("java.io.tmpdir"));
    }

    private boolean isKnownToNodes() {
        return Places.ofBackup(config.source())
                .filter(configured -> configured.address().equals(place.address()))
                .isPresent();
    }

    private String json(ClusterBackup.Result result, CopiedParts parts) {
        return Json.text(Json.object()
                .put("archive", new Archives(place).address(result.manifest()))
                .put("moment", result.manifest().moment().toString())
                .put("bytes", result.manifest().bytes())
                .put("nodes", result.nodes())
                .put("heldMillis", result.held().toMillis())
                .put("dropped", result.dropped())
                .set("problems", Json.of(parts.problems())));
    }

    private String text(ClusterBackup.Result result) {
        var manifest = result.manifest();
        return String.format(
                Locale.ROOT,
                "%s: %,d KiB, the store of %s; %s%s",
                Text.plain(new Archives(place).address(manifest)),
                Math.ceilDiv(manifest.bytes(), KIB),
                manifest.moment(),
                result.nodes() == 0
                        ? "no node was running"
                        : "writes waited at most " + result.held().toMillis() + " ms",
                result.dropped() == 0 ? "" : "; old archives deleted: " + result.dropped());
    }
}

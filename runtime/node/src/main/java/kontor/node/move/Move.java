package kontor.node.move;

import static kontor.kernel.port.Futures.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.archive.Bookmark;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemSink;
import kontor.node.JournalKeyRing;
import kontor.node.config.FilesSection;
import kontor.node.config.NodeConfig;
import kontor.node.move.CopiedParts.Incomplete;
import kontor.node.move.CopiedParts.LeftOut;
import kontor.node.move.CopiedParts.Outcome;
import kontor.node.move.Mark.State;
import kontor.node.restore.Copies;
import kontor.node.restore.Identity;
import kontor.node.restore.Timelines;
import kontor.node.restore.UnappliedCommits;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.archive.StoreArchive;
import kontor.store.content.FileCopies;
import kontor.store.journal.JournalStore;
import kontor.store.journal.MovedPositions;
import kontor.store.personal.KeyMove;
import kontor.store.spi.NodeWatch;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;

/** Moves everything from one store into an empty one. After a crash at any step the same move continues. All calls block. */
public final class Move {
    /** The items between two reports of progress. */
    private static final int REPORT_EVERY = 500;

    /** Hears how a move goes. */
    public interface Listener {
        /** Takes the state of the current step, many times a second. */
        void progress(String state);

        /** Takes a line that stays: the end of a step, or something to be done. */
        void say(String line);

        /** Whether the move may end although files or databases of the source cannot be found. */
        default boolean acceptsLoss() {
            return false;
        }
    }

    private final NodeConfig from;
    private final NodeConfig to;
    private final JournalStore source;
    private final JournalStore target;
    private final Listener listener;
    private final int shards;

    private Move(NodeConfig from, NodeConfig to, JournalStore source, JournalStore target, Listener listener) {
        this.from = from;
        this.to = to;
        this.source = source;
        this.target = target;
        this.listener = listener;
        this.shards = to.node().shards();
    }

    /** Says to a person where a store is. */
    public static String place(NodeConfig config) {
        return config.store().shared()
                ? config.store().place()
                : "the folder " + config.data().toAbsolutePath().normalize();
    }

    /** Moves a store, or continues or repeats its move. Refused with KON-3750 to KON-3755, and like the start of a node. */
    public static void run(NodeConfig from, NodeConfig to, Listener listener) throws IOException {
        requireAnother(from, to);
        try (var source = openWithShardsOf(to, from)) {
            var keys = new KeyMove(source.plain(), from.personalKeys(), to.personalKeys());
            var mark = Mark.of(source.plain()).filter(Mark::isOfSource).orElse(null);
            var nodes = new NodeWatch(source.plain());
            if (mark == null) {
                requireStopped(from, source, nodes);
                NodePresence.requireNoOlderNode(source, Code.SOURCE_IN_USE, listener::say);
            }
            keys.check();
            if (FileCopies.areIn(source)) {
                // Refuses before anything is marked.
                Stream.of(from, to).forEach(CarriedFiles::placeOf);
            }
            try (var target = to.store().asTarget(to.site())) {
                new Move(from, to, source, target, listener).run(mark, nodes, keys);
            }
        }
    }

    /** Copies only the persons' keys of a store without running nodes, to the folder or database that {@code to} names. */
    public static void keys(NodeConfig from, NodeConfig to, Listener listener) throws IOException {
        try (var store = open(from, from.node().shards())) {
            var keys = new KeyMove(store.plain(), from.personalKeys(), to.personalKeys());
            var nodes = new NodeWatch(store.plain());
            requireStopped(from, store, nodes);
            keys.check();
            var areCopied = copyKeys(keys, listener);
            if (nodes.hasSeenNode()) {
                throw running(from);
            }
            listener.say(
                    areCopied
                            ? "start every node with the new key storage"
                            : "nothing to move: the store has no personal data, or both sides name the same key storage");
        }
    }

    /** Lets nodes start on the source of a move again, and returns where it went; null if it has no mark. */
    public static @Nullable String unmark(NodeConfig config) {
        try (var store = open(config, config.node().shards())) {
            var mark = Mark.of(store.plain());
            if (mark.filter(Mark::isUnfinished).isPresent()) {
                throw mark.flatMap(Mark::refusal).orElseThrow();
            }
            return mark.filter(Mark::isOfSource)
                    .map(found -> found.in(State.LIFTED).write(store.plain()).other())
                    .orElse(null);
        }
    }

    private static JournalStore open(NodeConfig config, int shards) {
        if (!config.store().exists(config.site())) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "there is no store in " + place(config) + "; name it with --data or --conf");
        }
        return config.store().asItIs(new StoreSite(config.data(), shards, false));
    }

    private static JournalStore openWithShardsOf(NodeConfig to, NodeConfig from) {
        try {
            return open(from, to.node().shards());
        } catch (KontorException e) {
            if (Code.OTHER_SHARD_COUNT.is(e.code())) {
                throw new KontorException(
                        Code.OTHER_SHARD_COUNT,
                        "a move keeps the number of shards: " + e.getMessage() + " in the target's file",
                        e);
            }
            throw e;
        }
    }

    private static void requireAnother(NodeConfig from, NodeConfig to) throws IOException {
        if (!from.store().shared()
                && !to.store().shared()
                && Files.exists(from.data())
                && Files.exists(to.data())
                && Files.isSameFile(from.data(), to.data())) {
            throw new KontorException(
                    Code.TARGET_NOT_EMPTY,
                    place(to) + " is both the source and the target; the target's file must name another store, with"
                            + " kontor.store.kind or kontor.data");
        }
    }

    private static void requireStopped(NodeConfig from, JournalStore source, NodeWatch nodes) {
        NodePresence.requireUnmarked(source);
        if (nodes.awaitNode()) {
            throw running(from);
        }
        if (Filling.isEmpty(source)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, place(from) + " is empty; name the source with --data or --conf");
        }
    }

    private static KontorException running(NodeConfig from) {
        return new KontorException(
                Code.SOURCE_IN_USE, "a node is running on " + place(from) + "; stop all its nodes, and try again");
    }

    private void run(@Nullable Mark earlier, NodeWatch nodes, KeyMove keys) throws IOException {
        var sql = new SqlFiles(from.data(), to.data());
        var marks = earlier == null ? begin(nodes, sql) : resume(earlier);
        if (marks.target().isFilled()) {
            listener.say(place(from) + " is already moved to " + place(to));
            return;
        }
        var businesses = from.businesses().isEmpty() ? to.businesses() : from.businesses();
        try (var filling = new Filling(target, shards, businesses, marks.target(), listener::say)) {
            requireAccepted(new CopiedParts().copy(part -> switch (part) {
                case ROWS -> copyRows(filling);
                case KEYS -> {
                    copyKeys(keys, listener);
                    yield Outcome.COPIED;
                }
                case FILES -> copyStoredFiles();
                case DATABASES -> copyDatabases(sql);
            }));
            filling.finish();
            UnappliedCommits.remark(target).ifPresent(listener::say);
            carryRestore();
            marks.source().in(State.LEFT).write(source.plain());
            filling.allowStart();
        }
        listener.say(
                "moved to " + place(to) + "; start the node there. The source is marked, and no node starts on it");
    }

    private Outcome copyRows(Filling filling) {
        if (filling.mark().state() == State.FILLING) {
            // Applies whatever a node that was killed has left in the logs of the shards.
            source.archive().own(shards);
            copy(filling);
            compare(filling);
            filling.compared();
        }
        return Outcome.COPIED;
    }

    // A move that has ended copies nothing when it is repeated, so a folder that is not mounted must stop it here.
    private void requireAccepted(CopiedParts parts) {
        parts.notes().forEach(listener::say);
        if (!parts.isComplete() && !listener.acceptsLoss()) {
            throw new KontorException(
                    Code.BACKUP_INCOMPLETE,
                    "the move is not finished: " + String.join("; ", parts.problems())
                            + ". Put back what is missing and repeat the command, or repeat it with --accept-damage");
        }
        parts.problems().forEach(listener::say);
    }

    private record Marks(Mark source, Mark target) {}

    // A target that has only its mark is still empty.
    private Marks begin(NodeWatch nodes, SqlFiles sql) throws IOException {
        Filling.requireEmpty(target, "the target, " + place(to) + ",");
        sql.requireRoom();
        var ofTarget =
                Mark.next(target.plain(), State.FILLING, null, place(from)).write(target.plain());
        var ofSource = Mark.next(source.plain(), State.LEAVING, ofTarget.id(), place(to))
                .write(source.plain());
        if (nodes.hasSeenNode()) {
            ofSource.in(State.LIFTED).write(source.plain());
            throw running(from);
        }
        listener.say("moving " + place(from) + " to " + place(to));
        return new Marks(ofSource, ofTarget);
    }

    private Marks resume(Mark ofSource) {
        var ofTarget = Mark.of(target.plain())
                .filter(mark -> mark.id().equals(ofSource.id()) && !mark.isOfSource())
                .orElse(null);
        if (ofTarget == null) {
            throw new KontorException(
                    Code.STORE_MOVED,
                    place(from) + " is marked by a move to " + ofSource.other() + " at " + ofSource.at()
                            + ", of which this target knows nothing. To move it again, lift the mark first: ./kontor"
                            + " move --unmark with the source's --data or --conf");
        }
        if (ofTarget.isUnfinished()) {
            listener.say("continuing the move of " + place(from) + " to " + place(to));
        }
        return new Marks(ofSource, ofTarget);
    }

    private void copy(Filling filling) {
        var tally = new Tally();
        var counted = counting("copying", tally);
        StoreArchive.of(source, shards).walk(filling.mark().reached(), new ItemSink() {
            @Override
            public void add(Item item) {
                filling.put(item);
                counted.accept(item);
            }

            @Override
            public void reached(Bookmark place) {
                filling.reached(place);
            }
        });
        filling.flush();
        listener.say("copied " + tally);
    }

    private Consumer<Item> counting(String step, Tally tally) {
        return item -> {
            tally.add(item);
            if (tally.items() % REPORT_EVERY == 1) {
                listener.progress(step + ": " + tally);
            }
        };
    }

    // Both sides are read again, so a change of the source since the start shows too.
    private void compare(Filling filling) {
        var archive = target.archive();
        var here = new Contents(archive::storedName);
        var read = CompletableFuture.runAsync(
                () -> StoreArchive.of(source, shards).walk(here::add),
                task -> Thread.ofPlatform().daemon().start(task));
        var there = new Contents(noun -> noun);
        var tally = new Tally();
        var positions = MovedPositions.name(filling.earlierMoves());
        var compared = counting("comparing", tally).andThen(there::add);
        StoreArchive.of(target, shards).walk(item -> {
            if (!(item instanceof Item.Document document && document.name().equals(positions))) {
                compared.accept(item);
            }
        });
        await(read);
        requireSame(here.differences(there));
        listener.say("compared " + tally + ": both sides are the same");
        await(target.verify(done -> listener.progress("verifying: " + done + " entities")))
                .forEach(problem -> listener.say("moved with a fault of the source: " + problem));
    }

    private void requireSame(List<String> differences) {
        if (!differences.isEmpty()) {
            throw new KontorException(
                    Code.MOVE_DIFFERS,
                    String.join("; ", differences) + ". Something may have written to one of the stores meanwhile. No"
                            + " node starts on the target: delete it, lift the source's mark with ./kontor move"
                            + " --unmark, and move again");
        }
    }

    private Outcome copyDatabases(SqlFiles sql) throws IOException {
        for (var name : sql.copy()) {
            listener.say("the embedded database '" + name + "' of api.sql is in "
                    + SqlFiles.folderIn(to.data())
                    + (target.shared()
                            ? ". Nodes cannot share it: in production, load it into a database server and configure"
                                    + " kontor.sql." + name
                            : ""));
        }
        var folder = SqlFiles.folderIn(from.data());
        var missing = new EmbeddedDatabases(from, source.plain()).missingIn(folder);
        if (missing.isEmpty()) {
            return Outcome.COPIED;
        }
        var lack = Code.EMBEDDED_DATABASE_MISSING + " " + folder + " lacks " + EmbeddedDatabases.describe(missing);
        return source.shared()
                ? new LeftOut(lack + "; each node of the source has its own")
                : new Incomplete(List.of(lack));
    }

    private Outcome copyStoredFiles() {
        var files = new CarriedFiles(source, from.personalKeys(), FilesSection.spool(to));
        if (!files.exist()) {
            return Outcome.COPIED;
        }
        var here = CarriedFiles.placeOf(from);
        var there = CarriedFiles.placeOf(to);
        listener.progress("copying the files");
        var missing = files.copy(() -> here, () -> there);
        if (missing.isEmpty() && !here.address().equals(there.address())) {
            listener.say("the files are copied to " + there.address() + ". Erasure does not affect those in "
                    + here.address());
        }
        return Outcome.unless(missing.stream().toList());
    }

    private static boolean copyKeys(KeyMove keys, Listener listener) throws IOException {
        var areCopied = keys.copy(count -> listener.progress("copying the persons' keys: " + count));
        if (areCopied) {
            listener.say("the persons' keys are copied to " + keys.target() + ". Erasure does not affect those in "
                    + keys.source() + ": delete them once you no longer need the source");
        }
        return areCopied;
    }

    // A move is no restore, but it must not hide one that the source's next start would have noticed.
    private void carryRestore() {
        carryIdentity();
        var evidence = timelines(from, source).unnoticedRestore();
        if (evidence != null) {
            timelines(to, target).declareRestore(evidence);
        }
    }

    // The target is in another database on purpose. It is a copy only if the source was one.
    private void carryIdentity() {
        var identity = Identity.find(source.plain()).orElse(null);
        var evidence = new Copies(source, from.data(), listener::say).evidence();
        if (identity != null && evidence != null) {
            new Copies(target, to.data(), listener::say).recognize(identity, "it was moved from a copy: " + evidence);
        } else if (identity != null) {
            Identity.change(target.plain(), moved -> moved.in(target.databaseIds()));
        }
    }

    private Timelines timelines(NodeConfig config, JournalStore store) {
        return new Timelines(store, JournalKeyRing.keys(store)::ring, config.data(), PekkoNode.CLOCK, listener::say);
    }
}

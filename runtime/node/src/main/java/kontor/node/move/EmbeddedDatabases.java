package kontor.node.move;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.node.config.NodeConfig;
import kontor.node.restore.Timelines;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;

/**
 * The store's record of the embedded databases of {@code api.sql} that it has, so that a lost one is never taken for a new one. All calls
 * block.
 */
public final class EmbeddedDatabases {
    private final NodeConfig config;
    private final PlainJournal journal;
    private final JournalDocument<Recorded> document;

    /** Has, for each name, the mark of the last restore before a node found that database; empty if there was none. */
    record Recorded(Map<String, String> databases) {}

    public EmbeddedDatabases(NodeConfig config, PlainJournal journal) {
        this.config = config;
        this.journal = journal;
        this.document =
                new JournalDocument<>(journal, JournalName.DATABASES.text(), Recorded.class, new Recorded(Map.of()));
    }

    /** Returns the recorded databases that no configured data source has replaced. */
    public List<String> names() {
        return document.read().databases().keySet().stream()
                .filter(name -> !config.provisions().sql().containsKey(name))
                .sorted()
                .toList();
    }

    /** Returns the names that have no file in a folder of databases. */
    public List<String> missingIn(Path folder) {
        return names().stream()
                .filter(name -> !Files.isRegularFile(SqlFiles.fileOf(folder, name)))
                .toList();
    }

    /** Records the databases in the data folder, and forgets those that are configured by now. */
    public void record() {
        var found = SqlFiles.namesIn(folder());
        document.update(before -> {
            var next = new TreeMap<>(before.databases());
            found.forEach(name -> next.put(name, lastRestore()));
            next.keySet().removeAll(config.provisions().sql().keySet());
            return new Recorded(next);
        });
    }

    /** Refused with KON-3728 if the data folder lacks a database that the store has had. */
    public void requirePresent() {
        var lost = missingIn(folder()).stream().filter(this::isExpected).toList();
        if (!lost.isEmpty()) {
            throw new KontorException(
                    Code.EMBEDDED_DATABASE_MISSING,
                    "the store has had " + describe(lost) + ", which the data folder lacks. " + remedy(lost));
        }
    }

    // Each node of a shared store has its own databases, and none in production. Only a restore shows that one is lost.
    private boolean isExpected(String name) {
        return !config.store().shared()
                || (!config.production()
                        && !lastRestore().equals(document.read().databases().get(name)));
    }

    private String lastRestore() {
        var restores = Timelines.of(journal).restores();
        return restores.isEmpty() ? "" : restores.getLast().mark();
    }

    /** Says how to put lost databases back, or to go on without their data. */
    public String remedy(List<String> lost) {
        var files = lost.stream()
                .map(name -> SqlFiles.fileOf(folder(), name).toString())
                .collect(Collectors.joining(" "));
        return "Put back " + files
                + " from the old data folder or from FILE.sql of a snapshot, or configure a server as"
                + " kontor.sql." + lost.getFirst() + ". To start without the data on purpose: mkdir -p " + folder()
                + " && touch " + files;
    }

    private Path folder() {
        return SqlFiles.folderIn(config.data().toAbsolutePath().normalize());
    }

    /** Names databases within a sentence. */
    public static String describe(Collection<String> names) {
        return (names.size() == 1 ? "the embedded database '" : "the embedded databases '") + String.join("', '", names)
                + "' of api.sqlOrEmbedded";
    }
}

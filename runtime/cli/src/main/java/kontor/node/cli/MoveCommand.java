package kontor.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.node.config.OwnFile;
import kontor.node.move.Move;
import kontor.node.ownership.EmptyStorage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Moves a store into another. */
@Command(
        name = "move",
        description = {
            "Migrate all data from one store to an empty store of any kind, and verify the copy.",
            "",
            "All nodes must be stopped, and no rules run during the move. Repeat the command to continue an"
                    + " interrupted move. The source keeps its data, but is marked so that no node starts on it."
                    + " The configuration files take precedence over environment variables. See docs/operate/move.md."
        },
        footer = {"", "Example: ./kontor move --data data --to cluster.conf"})
final class MoveCommand extends BaseCommand {
    /** The time between two lines of progress, where there is no terminal. */
    private static final Duration PERIOD = Duration.ofSeconds(2);

    @Option(names = "--data", paramLabel = "FOLDER", description = "The source's data folder.")
    private @Nullable Path data;

    @Option(names = "--conf", paramLabel = "FILE", description = "The source's configuration file.")
    private @Nullable Path conf;

    @Option(names = "--to", paramLabel = "FILE", description = "The configuration file of the empty target.")
    private @Nullable Path to;

    @Option(
            names = "--business",
            paramLabel = "JAR",
            description = "A jar with the nouns, for a store that retains no release; may be given several times.")
    private List<Path> businesses = new ArrayList<>();

    @Option(names = "--unmark", description = "Allow nodes to start on the source again, without moving anything.")
    private boolean unmark;

    @Option(
            names = "--keys",
            description = "Move only the encryption keys for personal data, to the folder or"
                    + " database that --to configures.")
    private boolean keys;

    @Option(
            names = "--accept-damage",
            description = "Finish the move even if stored files or embedded databases of the source cannot be found.")
    private boolean acceptDamage;

    @Override
    int execute() {
        if ((data == null && conf == null) || unmark == (to != null) || (keys && unmark)) {
            throw usage("name the source with --data or --conf, and give either --to or --unmark");
        }
        if (to == null) {
            var other = Move.unmark(source());
            out().println(
                            other == null
                                    ? "the store has no mark"
                                    : Text.plain("the mark is lifted. Never run nodes both here and on " + other));
            return ExitCode.OK;
        }
        var target = OwnFile.load(to, System.getenv());
        var empty = new EmptyStorage(target);
        try {
            if (keys) {
                Move.keys(source(), target, new Shown());
            } else {
                Move.run(source().withBusinesses(businesses), target, new Shown());
            }
        } catch (IOException e) {
            throw new KontorException(
                    Code.FOLDER_UNUSABLE, "a file cannot be copied: " + e + "; the same command continues the move", e);
        }
        empty.claim(line -> err().println(Text.plain(line)));
        return ExitCode.OK;
    }

    private NodeConfig source() {
        if (conf != null) {
            var config = OwnFile.load(conf, System.getenv());
            return data == null ? config : config.withData(data);
        }
        // A folder alone is a store in that folder, whatever the variables say about the target.
        var folder = Objects.requireNonNull(data);
        var variables = new HashMap<>(System.getenv());
        variables.put("KONTOR_STORE", "embedded");
        if (Files.isDirectory(folder.resolve("personal-keys"))) {
            variables.remove("KONTOR_PERSONAL_KEYS");
            variables.remove("KONTOR_PERSONAL_POSTGRES_URL");
        }
        return NodeConfig.load(null, variables).withData(folder);
    }

    /** Shows progress on stderr: in one line on a terminal, and otherwise in a line now and then. */
    private final class Shown implements Move.Listener {
        private final Progress line = new Progress(err());
        private final boolean isTerminal = Screen.isTerminal();
        private long next = System.nanoTime();

        @Override
        public void progress(String state) {
            line.update(state);
            if (!isTerminal && System.nanoTime() - next >= 0) {
                next = System.nanoTime() + PERIOD.toNanos();
                line.done(state);
            }
        }

        @Override
        public void say(String text) {
            line.clear();
            out().println(Text.plain(text));
            out().flush();
        }

        @Override
        public boolean acceptsLoss() {
            return acceptDamage;
        }
    }
}

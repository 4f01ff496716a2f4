package kontor.node.dev;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Compiles and runs a project, and after each edit recompiles it and swaps it into the running node. The compiler and
 * the node share this JVM, which stays warm. Errors are reported, and the previous code keeps running.
 */
public final class DevSession implements AutoCloseable {
    private static final long PAUSE_MILLIS = 150;

    private final Path folder;
    private final SessionLog log;
    private final DevNode node;
    private final Path output;

    private WatchedFiles files;
    private @Nullable Project project;
    private @Nullable SourceCompiler compiler;
    private int builds;

    /** Prepares a session for a project's folder; nothing runs yet. */
    public DevSession(Path folder, NodeConfig config, PrintWriter out) throws IOException {
        this.folder = folder;
        this.log = new SessionLog(out);
        this.node = new DevNode(config);
        this.output = Files.createTempDirectory("kontor-dev");
        this.files = new WatchedFiles(BuildTool.buildFiles(folder).toList());
        quieten();
    }

    /** The node's messages about starting and stopping would bury those about the edits. */
    private static void quieten() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger("kontor").setLevel(Level.WARN);
            // The rollout's report is printed with the edit.
            context.getLogger("kontor.node.release.Rollout").setLevel(Level.OFF);
        }
    }

    /**
     * Runs the project and watches its files until {@code stop} is released.
     *
     * <p>Refused if there is no project (KON-1952), or if the node cannot start for a reason other than the project's
     * code, such as a port or data folder that is in use.
     */
    public void follow(CountDownLatch stop) throws IOException, InterruptedException {
        begin();
        while (!stop.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
            var changed = files.changes();
            if (!changed.isEmpty()) {
                edited(changed);
            }
        }
        log.say("stopping");
    }

    private void begin() throws IOException, InterruptedException {
        BuildTool.buildFile(folder);
        Installation.noteIn(folder);
        log.begin(folder.getFileName() + ":");
        var refused = attempt(true);
        if (refused != null
                && !Code.Area.BUSINESS.has(refused.code())
                && !Code.BUSINESS_NOT_LOADED.is(refused.code())) {
            throw refused;
        }
        reportRefusal(refused);
    }

    private void edited(SortedSet<Path> changed) throws IOException, InterruptedException {
        log.begin(names(changed));
        reportRefusal(attempt(project == null || changed.stream().anyMatch(project.buildFiles()::contains)));
    }

    /** Compiles and runs the project. Returns the node's refusal, or null. */
    private @Nullable KontorException attempt(boolean readsProject) throws IOException, InterruptedException {
        var code = !readsProject || readProject() ? compiled() : null;
        try {
            if (code == null) {
                reportFailedEdit();
            } else {
                run(code);
            }
            return null;
        } catch (KontorException refused) {
            return refused;
        }
    }

    private void reportRefusal(@Nullable KontorException refused) {
        if (refused != null) {
            log.problem(refused.toString());
            reportFailedEdit();
        }
    }

    private void reportFailedEdit() {
        log.end();
        node.show(Stream.concat(
                        Stream.of("The last edit does not run; the previous code keeps running."),
                        log.problems().stream())
                .toList());
        log.say(node.isRunning() ? "the previous code keeps running" : "nothing runs yet; waiting for the next edit");
    }

    private void run(CompiledProject code) throws InterruptedException {
        var isFirst = !node.isRunning();
        var report = node.run(code);
        node.show(report.isSafe(List.of()) ? List.of() : report.lines());
        log.done(isFirst ? "started" : "swapped");
        log.end();
        if (isFirst) {
            log.say("runs at " + node.url() + "; edit a file and save it, Ctrl-C stops");
        }
        report.lines().forEach(log::say);
        if (!isFirst) {
            // Earlier edits keep their copies of all libraries until they are collected, and this heap fills slowly.
            System.gc();
        }
    }

    private static String names(SortedSet<Path> files) {
        var names = files.stream()
                .limit(3)
                .map(file -> file.getFileName().toString())
                .collect(Collectors.joining(", "));
        return names + (files.size() > 3 ? " and " + (files.size() - 3) + " more" : "") + ":";
    }

    private boolean readProject() throws IOException, InterruptedException {
        try {
            var buildFile = BuildTool.buildFile(folder);
            var read = BuildTool.read(buildFile);
            if (compiler != null) {
                compiler.close();
            }
            project = read;
            compiler = new SourceCompiler(read);
            files = new WatchedFiles(Stream.of(
                            read.buildFiles().stream(),
                            read.sources().stream(),
                            read.kotlinSources().stream(),
                            read.resources().stream().map(Project.Resources::folder))
                    .flatMap(paths -> paths)
                    .toList());
            log.done("read " + buildFile.getFileName());
            return true;
        } catch (KontorException refused) {
            log.problem(refused.toString());
            return false;
        }
    }

    /** Compiles and loads the current sources. Returns null, after printing the reason, if they cannot run. */
    private @Nullable CompiledProject compiled() throws IOException {
        if (project == null || compiler == null) {
            return null;
        }
        var classes = Files.createDirectories(output.resolve(++builds + "/classes"));
        var remarks = compiler.compile(classes);
        remarks.forEach(remark -> log.problem(remark.text()));
        if (remarks.stream().anyMatch(SourceCompiler.Remark::error)) {
            return null;
        }
        for (var resources : project.resources()) {
            Folders.copy(resources.folder(), classes.resolve(resources.target()));
        }
        log.done("compiled");
        try {
            return CompiledProject.load(classes, project.libraries());
        } catch (KontorException refused) {
            log.problem(refused.toString());
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        node.close();
        if (compiler != null) {
            compiler.close();
        }
        Folders.delete(output);
    }
}

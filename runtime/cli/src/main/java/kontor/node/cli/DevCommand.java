package kontor.node.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import kontor.node.config.NodeConfig;
import kontor.node.dev.DebuggedJvm;
import kontor.node.dev.DevSession;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a project and reloads it when its sources change. */
@Command(
        name = "dev",
        description = {
            "Run the project in a folder, and reload it after each edit.",
            "Dependencies are read from pom.xml or build.gradle. A Maven project works without Maven installed, but a"
                    + " Gradle project needs Gradle."
        },
        footer = {"", "Example: ./kontor dev my-business --port 8081"})
final class DevCommand extends BaseCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "FOLDER",
            defaultValue = ".",
            description = "The folder with the pom.xml or build.gradle; the current one by default.")
    private Path folder = Path.of(".");

    @Mixin
    private final FolderOptions options = new FolderOptions();

    @Mixin
    private final PortOption port = new PortOption();

    @Option(
            names = "--debug",
            paramLabel = "PORT",
            description = "Let a local debugger attach to this port, such as 5005.")
    private @Nullable Integer debug;

    @Override
    int execute() {
        return debug == null || DebuggedJvm.isThis() ? follow() : debugged(debug);
    }

    private int debugged(int debugger) {
        try {
            return DebuggedJvm.run(debugger, commandLine().getParseResult().originalArgs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.REFUSED;
        }
    }

    private int follow() {
        var project = folder.toAbsolutePath().normalize();
        var stop = new CountDownLatch(1);
        var stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stopAndWait(stop, stopped), "stop"));
        try (var session = new DevSession(project, config(project), out())) {
            session.follow(stop);
            return ExitCode.OK;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.REFUSED;
        } finally {
            stopped.countDown();
        }
    }

    private static void stopAndWait(CountDownLatch stop, CountDownLatch stopped) {
        stop.countDown();
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private NodeConfig config(Path project) {
        var config = options.config();
        var given = commandLine().getParseResult().hasMatchedOption("--data");
        // The data folder is relative to the project, not to the working directory.
        return port.applyTo(given ? config : config.withData(project.resolve(config.data())));
    }
}

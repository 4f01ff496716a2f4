package kontor.node.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import kontor.node.dev.BuildTool;
import kontor.node.dev.MavenCache;
import kontor.node.dev.Template;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the project of a new business. */
@Command(
        name = "new",
        description = "Create a project for a new business (application), with a sample entity, rules and a test.",
        footer = {"", "Example: ./kontor new my-business && ./kontor dev my-business"})
final class NewCommand extends BaseCommand {
    @Parameters(paramLabel = "FOLDER", description = "A new or empty folder. The project is named after it.")
    private Path folder = Path.of("");

    @Option(
            names = "--package",
            paramLabel = "PACKAGE",
            description = "The Java package, such as com.example.orders; by default derived from the folder's name.")
    private @Nullable String pack;

    @Option(names = "--gradle", description = "Create a project for Gradle 9.1 or newer, instead of Maven.")
    private boolean gradle;

    @Option(names = "--kotlin", description = "Write the rules and tests in Kotlin. The nouns stay in Java.")
    private boolean kotlin;

    @Option(
            names = "--subscriptions",
            description = "Begin with a business that bills subscriptions, instead of one that takes orders.")
    private boolean subscriptions;

    @Override
    int execute() {
        if (kotlin && subscriptions) {
            throw usage("--subscriptions creates a project in Java, and does not go with --kotlin");
        }
        if (kotlin && gradle) {
            throw usage("--kotlin creates a Maven project, and does not go with --gradle");
        }
        try {
            var tool = gradle ? BuildTool.GRADLE : BuildTool.MAVEN;
            var type = Template.write(
                    folder,
                    pack,
                    tool,
                    kotlin ? Template.Language.KOTLIN : Template.Language.JAVA,
                    subscriptions ? Template.Sample.SUBSCRIPTIONS : Template.Sample.ORDERS);
            if (tool == BuildTool.MAVEN) {
                dropOutdatedLibraries();
            }
            out().println(folder + " is ready: its rules are in " + type + ". In this folder:");
            out().println("  kontor dev    runs it, and again after each edit");
            out().printf("  %-14sruns its tests%n", tool.command() + " test");
            return ExitCode.OK;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // The project is written, so a cache or settings that cannot be read are no reason to fail.
    private void dropOutdatedLibraries() {
        try {
            MavenCache.dropOutdated()
                    .forEach(copy -> err().println("deleted Maven's copy of another build of Kontor: " + copy));
        } catch (IOException | RuntimeException e) {
            err().println("Maven's local repository was not checked for copies of another build of Kontor: " + e);
        }
    }
}

package kontor.node.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The folder that the archive unpacks to. The system property {@code kontor.archive} names one; without it, the parts that a
 * business needs are put together from this build.
 */
final class Archive {
    private Archive() {}

    static Path folder(Path scratch) throws IOException {
        var told = System.getProperty("kontor.archive");
        return told == null || told.isBlank() ? assembled(scratch) : Path.of(told);
    }

    private static Path assembled(Path folder) throws IOException {
        var runtime = Document.root().resolve("runtime");
        var dist = runtime.resolve("dist/src");
        Files.createDirectories(folder.resolve("bin"));
        Files.createDirectories(folder.resolve("lib"));
        Files.copy(dist.resolve("bin/kontor"), folder.resolve("bin/kontor"));
        Files.copy(dist.resolve("lib/find-java.sh"), folder.resolve("lib/find-java.sh"));
        Files.copy(dist.resolve("lib/java.options"), folder.resolve("lib/java.options"));
        link(folder.resolve("lib/kontor-node.jar"), runtime.resolve("node/target/kontor-node.jar"));
        link(folder.resolve("repository"), runtime.resolve("repository/target/repository"));
        return folder;
    }

    private static void link(Path link, Path target) throws IOException {
        if (!Files.exists(target)) {
            throw new AssertionError("build " + Document.root().relativize(target) + " first: mvn -DskipTests package");
        }
        Files.createSymbolicLink(link, target);
    }
}

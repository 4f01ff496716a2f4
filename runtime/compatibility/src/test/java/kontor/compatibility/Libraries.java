package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import kontor.client.KontorClient;
import kontor.connectors.fetch.FetchSettings;
import kontor.ingress.Ingress;
import kontor.kernel.Limits;
import kontor.node.KontorNode;
import kontor.node.Main;
import kontor.node.text.TextInput;
import kontor.node.transfer.ImportFile;
import kontor.pekko.Routed;
import kontor.sdk.Business;
import kontor.store.cassandra.CassandraStore;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.journal.JournalStore;
import kontor.store.personal.PersonalStore;
import kontor.store.postgres.PostgresProvider;
import kontor.testkit.Rehearsal;

/** Kontor's jars in one version. */
record Libraries(List<Path> jars) {
    private static final Path RELEASED = Path.of("released");
    /** A class of each module. */
    private static final List<Class<?>> MEMBERS = List.of(
            Business.class,
            Limits.class,
            TextInput.class,
            ImportFile.class,
            Rehearsal.class,
            KontorClient.class,
            JournalStore.class,
            PersonalStore.class,
            EmbeddedStore.class,
            CassandraStore.class,
            PostgresProvider.class,
            Routed.class,
            Ingress.class,
            FetchSettings.class,
            KontorNode.class,
            Main.class);

    /** The names of the earlier releases. */
    static List<String> releases() throws IOException {
        try (var files = Files.list(RELEASED)) {
            return files.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** The sdk, kernel and testkit of a release, and its client if it had one. */
    static Libraries released(String release) throws IOException {
        try (var files = Files.list(RELEASED.resolve(release).resolve("libraries"))) {
            var jars = files.sorted().toList();
            assertThat(jars)
                    .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
                    .contains("kontor-sdk", "kontor-kernel", "kontor-testkit");
            return new Libraries(jars);
        }
    }

    /** The libraries of a release, and the other classes of its node. */
    static Libraries releasedWithNode(String release) throws IOException {
        var jars = new ArrayList<>(released(release).jars());
        jars.add(RELEASED.resolve(release).resolve("node.jar"));
        return new Libraries(jars);
    }

    /** The libraries of this build. Before Maven's package phase they are folders, which are packed into {@code scratch}. */
    static Libraries built(Path scratch) {
        var jars = new ArrayList<Path>();
        for (var place : places()) {
            jars.add(Files.isDirectory(place) ? packed(place, scratch.resolve(jars.size() + ".jar")) : place);
        }
        return new Libraries(jars);
    }

    /** The entries of the class path that hold this build's libraries. */
    static List<Path> places() {
        return MEMBERS.stream().map(Libraries::placeOf).toList();
    }

    private static Path placeOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path packed(Path classes, Path jar) {
        var said = new StringWriter();
        var out = new PrintWriter(said, true);
        int status = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(out, out, "-c0f", jar.toString(), "-C", classes.toString(), ".");
        assertThat(status).as(said::toString).isZero();
        return jar;
    }
}

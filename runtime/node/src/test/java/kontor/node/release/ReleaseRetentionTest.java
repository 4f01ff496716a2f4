package kontor.node.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.kernel.release.Catalog;
import kontor.node.Businesses;
import kontor.node.change.Choir;
import kontor.node.change.Operator;
import kontor.node.change.Stage;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long a release is in the store, and in memory. */
@Tag("slow")
class ReleaseRetentionTest {
    @TempDir
    Path folder;

    @Test
    void transactionsArePossibleWhileAnyStoredReleaseNamesThem() throws Exception {
        var plain = Choir.then("");
        try (var stage = new Stage(folder, plain)) {
            var deployments = stage.node().deployments();
            assertThat(deployments.mayTransact()).isFalse();

            stage.deploy(plain.type(
                    "library.Helper", "public class Helper { Runnable move = () -> db.atomically(tx -> {}); }"));
            stage.deploy(plain);
            assertThat(deployments.mayTransact()).isTrue();

            sweepTwice(deployments);
            assertThat(deployments.mayTransact()).isFalse();
        }
    }

    @Test
    void aReleaseIsLoadedForItsRunThenUnloadedAndThenDeleted() throws Exception {
        var first = Choir.then("db.get($.Singer, singer.id());");
        try (var stage = new Stage(folder, first)) {
            var operator = stage.operator();
            var deployments = stage.node().deployments();
            var run = Choir.join(operator, "ada");
            var old = deployments.live().get().release();
            stage.deploy(first.edit("Hello", "Unused"));
            var newest = stage.deploy(first.edit("Hello", "Hi")).release();

            sweepTwice(deployments);
            assertThat(operator.get("/releases").findValuesAsText("id")).containsExactly(newest, old);
            assertThat(folder.resolve("data/releases")).doesNotExist();

            operator.finish(run);
            var singer = new WeakReference<>(Objects.requireNonNull(
                            deployments.load(old, deployments.live().get()).noun("Singer"))
                    .noun()
                    .type());
            Operator.await(
                    () -> {
                        deployments.unloadIdle();
                        System.gc();
                        return singer.refersTo(null);
                    },
                    isUnloaded -> isUnloaded);
            sweepTwice(deployments);
            assertThat(operator.get("/releases").findValuesAsText("id")).containsExactly(newest);
            assertThat(folder.resolve("data/releases")).isEmptyDirectory();
        }
    }

    @Test
    void theJarsOfTheDeployedModelStayOpenAfterAGarbageCollection() throws Exception {
        new Stage(folder, Choir.then("")).close();
        try (var store = EmbeddedStore.open(folder.resolve("data"), List.of(), 8, Settings.standard())) {
            var model = DeployedModel.of(store, folder, () -> fail("the store has the jars"));

            // A cleaner that was registered later has had its turn, several times over.
            for (int i = 0; i < 3; i++) {
                var cleaned = new AtomicBoolean();
                Cleaner.create().register(new Object(), () -> cleaned.set(true));
                Operator.await(
                        () -> {
                            System.gc();
                            return cleaned.get();
                        },
                        isCleaned -> isCleaned);
            }

            var singer = Objects.requireNonNull(model.noun("Singer")).noun().type();
            assertThat(singer.getResource("Singer.class")).isNotNull();
        }
    }

    private static void sweepTwice(Deployments deployments) {
        deployments.sweep(Instant.now());
        deployments.sweep(Instant.now().plus(Duration.ofHours(2)));
    }

    @Test
    void releasesShareAJarUntilTheLastOfThemGoes() throws IOException {
        var noise = new byte[1_500_000];
        new Random(1).nextBytes(noise);
        var library = Files.write(
                        Files.createDirectory(folder.resolve("library")).resolve("noise"), noise)
                .getParent();
        try (var store = EmbeddedStore.open(folder.resolve("data"), List.of(), 8, Settings.standard())) {
            var releases = new ReleaseStore(store.plain());
            for (var code : List.of("", "mail(\"Bye\");")) {
                var before = releases.read();
                var release = releases.upload(
                        new Candidate(Businesses.load(
                                List.of(library, Choir.then(code).jar(folder)))),
                        before.catalog());
                assertThat(releases.replace(before, before.catalog().with(release, List.of())))
                        .isTrue();
                assertThat(releases.replace(before, Catalog.EMPTY))
                        .as("a node that has read the catalog before")
                        .isFalse();
            }
            var both = releases.read().catalog();
            assertThat(both.jars().stream().distinct()).hasSize(3);

            releases.delete(both, both.swept(Set.of(), Instant.EPOCH, Duration.ZERO));
            assertThat(releases.bytes(both.jars().get(0)).length).isGreaterThan(noise.length);
            assertThatThrownBy(() -> releases.bytes(both.jars().get(1)))
                    .asString()
                    .contains("KON-1035");
        }
    }
}

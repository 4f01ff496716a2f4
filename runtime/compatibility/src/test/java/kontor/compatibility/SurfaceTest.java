package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the checks of {@link LibrariesTest} refuse and allow, shown on versions of a few lines. */
class SurfaceTest {
    @TempDir
    Path folder;

    @Test
    void aNewTypeIsRefusedIfOtherPackagesCanNameIt() throws IOException {
        var next = version(Map.of(
                "kontor.pekko.Engine",
                        "public class Engine { public enum Gear {} protected class Part {} class Own {} }",
                "kontor.pekko.Hidden", "interface Hidden { record Member() {} }",
                "kontor.testkit.postgres.Server", "public class Server {}"));

        assertThat(growth(engine("public class Engine {}"), next))
                .containsExactly(
                        "kontor.pekko.Engine$Gear", "kontor.pekko.Engine$Part", "kontor.testkit.postgres.Server");
    }

    @Test
    void theLibrariesOfAuthorsMayGrowAndStayComparedAfterwards() throws IOException {
        var before = engine("class Engine {}");
        var grown = version(Map.of(
                "kontor.sdk.api.Fax", "public class Fax {}",
                "kontor.client.Pager", "public class Pager {}",
                "kontor.testkit.Probe", "public class Probe {}"));

        assertThat(growth(before, grown)).isEmpty();
        assertThat(Breaks.between(grown, before))
                .contains(
                        "kontor.sdk.api.Fax: CLASS_REMOVED",
                        "kontor.client.Pager: CLASS_REMOVED",
                        "kontor.testkit.Probe: CLASS_REMOVED");
    }

    @Test
    void whatIsMarkedAsInternalMayBeAddedAndMayGoAfterItsRelease() throws IOException {
        var plain = engine("public class Engine {}");
        var marked = version(Map.of(
                "kontor.pekko.Engine", """
                        public class Engine {
                            @Internal public enum Gear {}
                            @Internal public int speed;
                            @Internal public Engine(int speed) {}
                            @Internal public void tune() {}
                            public Engine() {}
                        }""",
                "kontor.pekko.Watch", "@Internal public class Watch { public interface Hand { record Tip() {} } }",
                "kontor.inner.package-info", "@Internal",
                "kontor.inner.Tool", "public class Tool { public enum Size {} }"));

        assertThat(growth(plain, marked)).isEmpty();
        assertThat(Breaks.between(marked, plain)).isEmpty();
    }

    @Test
    void aTypeThatLosesItsMarkCountsAsNew() throws IOException {
        assertThat(growth(engine("@Internal public class Engine {}"), engine("public class Engine {}")))
                .containsExactly("kontor.pekko.Engine");
    }

    @Test
    void aReleasedTypeIsStillComparedAfterItIsMarkedAsInternal() throws IOException {
        var released = engine("public class Engine { public void start() {} public void stop() {} }");
        var marked = version(Map.of(
                "kontor.pekko.package-info", "@Internal",
                "kontor.pekko.Engine", "@Internal public class Engine { @Internal public static void stop() {} }"));

        assertThat(Breaks.between(released, marked))
                .containsExactly(
                        "kontor.pekko.Engine.start(): METHOD_REMOVED", "kontor.pekko.Engine.stop(): METHOD_NOW_STATIC");
    }

    private static List<String> growth(Libraries released, Libraries next) {
        return next.surface().growthSince(List.of(released.surface()));
    }

    private Libraries engine(String source) throws IOException {
        return version(Map.of("kontor.pekko.Engine", source));
    }

    private Libraries version(Map<String, String> sourcesByName) throws IOException {
        var own = Files.createTempDirectory(folder, "version");
        var classes = own.resolve("classes");
        var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
        arguments.addAll(List.of("-cp", Libraries.placeOf(ApiStatus.class).toString()));
        for (var source : sourcesByName.entrySet()) {
            arguments.add(write(own, source.getKey(), source.getValue()).toString());
        }
        Libraries.runTool("javac", arguments.toArray(String[]::new));
        return Libraries.of(List.of(Libraries.packed(classes, own.resolve("version.jar"))));
    }

    private static Path write(Path sources, String name, String text) throws IOException {
        int dot = name.lastIndexOf('.');
        var head =
                " package %s; import org.jetbrains.annotations.ApiStatus.Internal; ".formatted(name.substring(0, dot));
        return Files.writeString(
                sources.resolve(name.substring(dot + 1) + ".java"),
                name.endsWith("package-info") ? text + head : head + text);
    }
}

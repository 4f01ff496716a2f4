package kontor.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each package of the runtime says whether it is API or internal, so that no class becomes permanent by accident. */
class PackageStatusTest {
    private static final Pattern SOURCE = Pattern.compile("[^/]+/src/main/java/(.+)/[^/]+\\.java");
    private static final Pattern STATUS = Pattern.compile("(?m)^@(ApiStatus\\.Internal|PublicApi)$");

    /** Counts the declarations of each package. One that several modules share is declared in one of them. */
    private static Map<String, Long> declarations(Path modules) throws IOException {
        var counts = new TreeMap<String, Long>();
        try (var files = Files.find(
                modules, Integer.MAX_VALUE, (file, _) -> file.toString().endsWith(".java"))) {
            for (var file : files.toList()) {
                var source = SOURCE.matcher(modules.relativize(file).toString().replace('\\', '/'));
                if (source.matches()) {
                    long count = file.endsWith("package-info.java")
                            ? STATUS.matcher(Files.readString(file)).results().count()
                            : 0;
                    counts.merge(source.group(1).replace('/', '.'), count, Long::sum);
                }
            }
        }
        return counts;
    }

    @Test
    void eachPackageIsDeclaredAsApiOrAsInternal() throws IOException {
        assertThat(declarations(Path.of("..")))
                .containsKeys("kontor.sdk", "kontor.node")
                .allSatisfy((name, count) -> assertThat(count)
                        .as(
                                "package-info.java of %s needs either @ApiStatus.Internal or, if authors need it, @PublicApi",
                                name)
                        .isOne());
    }

    @Test
    void aPackageWithoutADeclarationIsFound(@TempDir Path modules) throws IOException {
        var folder = Files.createDirectories(modules.resolve("new/src/main/java/kontor/fresh"));
        Files.writeString(folder.resolve("package-info.java"), "/** Internal. */\npackage kontor.fresh;\n");

        assertThat(declarations(modules)).containsExactly(Map.entry("kontor.fresh", 0L));
    }
}

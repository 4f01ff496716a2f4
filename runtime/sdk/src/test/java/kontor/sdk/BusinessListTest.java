package kontor.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processor lists a module's businesses, unless their author has done so. */
class BusinessListTest {
    private static final String FILE = "META-INF/services/kontor.sdk.Business";

    @TempDir
    Path folder;

    private static String business(String name) {
        return "package hire; public final class " + name + " implements kontor.sdk.Business {}";
    }

    private static List<String> loaded(Javac.Result result) throws IOException {
        assertThat(result.errors()).isEmpty();
        try (var classes = result.classes()) {
            return ServiceLoader.load(Business.class, classes).stream()
                    .map(provider -> provider.get().getClass().getName())
                    .toList();
        }
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void aModuleWithoutAnyAnnotationListsEachBusinessThatANodeCanConstruct() throws IOException {
        var result = new Javac(folder)
                .compile(
                        business("Yard"),
                        "package hire; public abstract class Base implements kontor.sdk.Business {"
                                + " public static final class Nested extends Base {} }",
                        "package hire; final class Hidden implements kontor.sdk.Business {}",
                        "package hire; public final class Needy implements kontor.sdk.Business { public Needy(int a) {} }",
                        "package hire; public final class Helper {}");

        assertThat(loaded(result)).containsExactly("hire.Base$Nested", "hire.Yard");
        assertThat(result.warnings())
                .satisfiesExactly(
                        one -> assertThat(one).startsWith("Hidden.java:1 KON-1023"),
                        one -> assertThat(one).startsWith("Needy.java:1 KON-1023"));
    }

    @Test
    void anIncrementalBuildKeepsTheOthersAndDropsThoseThatAreGone() throws IOException {
        var javac = new Javac(folder);
        javac.compile(business("Yard"), business("Shop"), business("Desk"));
        Files.delete(folder.resolve("hire/Yard.class"));

        assertThat(loaded(javac.compile(business("Rental")))).containsExactly("hire.Desk", "hire.Rental", "hire.Shop");
        assertThat(loaded(javac.compile("package hire; public final class Desk {}")))
                .containsExactly("hire.Rental", "hire.Shop");
    }

    @Test
    void theAuthorsListStaysAndAStaleEntryIsNamed() throws IOException {
        var file = write(folder.resolve(FILE), "hire.Yard # the only one\nhire.Old\n");

        var result = new Javac(folder).compile(business("Yard"), business("Draft"));

        assertThat(file).hasContent("hire.Yard # the only one\nhire.Old\n");
        assertThat(result.errors()).isEmpty();
        assertThat(result.warnings()).singleElement().asString().contains("KON-1022", FILE, "hire.Old", "renamed");
    }

    @Test
    void gradleIsGivenNoSecondListBesideTheAuthors() throws IOException {
        write(folder.resolve("src/main/resources").resolve(FILE), "hire.Yard\n");
        var classes = folder.resolve("build/classes/java/main");

        assertThat(new Javac(classes).compile(business("Yard")).errors()).isEmpty();

        assertThat(classes.resolve(FILE)).doesNotExist();
    }

    @Test
    void neitherTestsNorModulesWithoutBusinessesGetAList() throws IOException {
        assertThat(loaded(new Javac(folder.resolve("test-classes")).compile(business("Fixture"))))
                .isEmpty();
        new Javac(folder).compile("package hire; public final class Helper {}");
        assertThat(folder.resolve(FILE)).doesNotExist();
    }
}

package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The project that {@code kontor new} writes, and the folders that it refuses. */
class NewProjectIT {
    @RegisterExtension
    static final Built BUILT = new Built();

    @TempDir
    Path folder;

    @Test
    void aProjectBuildsWithWhatItCarries() throws IOException {
        assertThat(Template.write(folder.resolve("My Bikes"), null)).isEqualTo("mybikes.MyBikes");
        var project = ProjectReader.read(folder.resolve("My Bikes"));
        var classes = Files.createDirectories(folder.resolve("classes"));
        try (var compiler = new SourceCompiler(project)) {
            assertThat(compiler.compile(classes)).isEmpty();
        }
        assertThat(classes.resolve("mybikes/$.class")).exists();
        assertThat(classes.resolve("META-INF/services/kontor.sdk.Business"))
                .content()
                .contains("mybikes.MyBikes");
        assertThat(project.processorPath().getFirst()).startsWith(folder);
        assertThat(project.libraries())
                .extracting(Path::getFileName)
                .noneMatch(name -> name.toString().startsWith("kontor-"));
    }

    @Test
    void aSubscriptionBusinessBuildsWithItsLibrary() throws IOException {
        var root = folder.resolve("club");
        Template.write(root, null, BuildTool.MAVEN, Template.Language.JAVA, Template.Sample.SUBSCRIPTIONS);
        var project = ProjectReader.read(root);
        try (var compiler = new SourceCompiler(project)) {
            assertThat(compiler.compile(Files.createDirectories(folder.resolve("classes"))))
                    .isEmpty();
        }
        assertThat(project.libraries()).anyMatch(jar -> jar.toString().contains("kontor-subscriptions"));
    }

    @Test
    void aCodingAssistantGetsThePitfallsAndTheCommandsOfTheProjectsBuildTool() throws IOException {
        Template.write(folder.resolve("bikes"), null);
        Template.write(folder.resolve("boats"), null, BuildTool.GRADLE);

        var text = Files.readString(folder.resolve("bikes/AGENTS.md"));
        assertThat(text)
                .contains("`Bikes`", "`mvn test`", "kontor check --business target/bikes-1.0.jar")
                .contains("### In a rule", "An external call can happen twice.", "### In a test")
                .doesNotContain("template", "### In operation", ".md");
        assertThat(folder.resolve("boats/AGENTS.md"))
                .content()
                .contains("`gradle test`", "`gradle build`", "build/libs/boats-1.0.jar")
                .doesNotContain("mvn");
        var manual = Manual.installed();
        assertThat(Pattern.compile("`(?:kontor docs )?([a-z]+)`")
                        .matcher(text.substring(text.indexOf("- Begin with"), text.indexOf("## Test and check")))
                        .results())
                .hasSizeGreaterThan(9)
                .allMatch(topic -> manual.find(topic.group(1)).isPresent());
    }

    @Test
    void anEmptyFolderIsTakenAndWhatGitKeepsThereStays() throws IOException {
        Files.createDirectories(folder.resolve(".git"));
        Template.write(folder, "com.example.bikes");
        assertThat(folder.resolve("src/main/java/com/example/bikes/Order.java")).exists();
        assertThat(folder.resolve("pom.xml")).content().contains("<groupId>com.example.bikes</groupId>");
    }

    @Test
    void aFolderWithFilesIsLeftAlone() throws IOException {
        Files.writeString(folder.resolve("thesis.txt"), "five years of work");
        assertThatThrownBy(() -> Template.write(folder, null))
                .isInstanceOf(KontorException.class)
                .hasMessageContaining("thesis.txt");
        try (var files = Files.list(folder)) {
            assertThat(files).containsExactly(folder.resolve("thesis.txt"));
        }
    }

    @Test
    void aFileIsNoFolder() throws IOException {
        var file = Files.writeString(folder.resolve("bikes"), "");
        assertThatThrownBy(() -> Template.write(file, null)).hasMessageContaining("is a file");
    }
}

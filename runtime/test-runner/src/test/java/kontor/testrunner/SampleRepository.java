package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A small repository whose tests run in real JVMs. Its folder has a space in its name. */
abstract class SampleRepository {
    static final String PASSES = "@Test void passes() {}";

    Path root;
    String printed;

    @BeforeEach
    void writeTheRepository(@TempDir Path folder) throws IOException {
        root = folder.resolve("my checkout");
        write("pom.xml", Files.readString(Path.of("../../pom.xml")));
        write(GroupRules.FILE, "integration * @slow\ncore * *Test\n");
        for (var module : List.of("one", "two")) {
            write(module + "/pom.xml", "<project/>");
            write(module + "/target/test.classpath", System.getProperty("java.class.path"));
            Files.createDirectory(root.resolve(module + "/target/test-classes"));
        }
    }

    int run(String... arguments) throws IOException, InterruptedException {
        var options = Options.parse(
                Stream.concat(Stream.of(arguments), Stream.of("one", "two")).toList());
        var output = new ByteArrayOutputStream();
        int status = new TestRun(root, options, new PrintStream(output, true, StandardCharsets.UTF_8)).run();
        printed = output.toString(StandardCharsets.UTF_8);
        return status;
    }

    void compile(String module, String name, String body) throws IOException {
        compile(module, "", name, body);
    }

    void compile(String module, String annotations, String name, String body) throws IOException {
        var source = write(
                module + "/src/test/java/sample/" + name + ".java",
                "package sample; import org.junit.jupiter.api.*; " + annotations + "class " + name + " {" + body + "}");
        var classes = root.resolve(module + "/target/test-classes").toString();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", classes, source.toString()))
                .isZero();
    }

    Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }
}

package kontor.node.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.node.dev.SourceCompiler.Remark;
import kontor.sdk.spi.Causes;
import org.jspecify.annotations.Nullable;

/** Compiles a project's Kotlin sources against its Java classes, with the project's own version of the compiler, which stays warm. */
final class KotlinCompiler implements AutoCloseable {
    private static final String COMPILER = "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler";

    private final Project project;
    private @Nullable URLClassLoader loader;

    KotlinCompiler(Project project) {
        this.project = project;
    }

    /** Adds the Kotlin classes to a folder that has the Java classes. */
    List<Remark> compile(Path classes) throws IOException {
        var sources = SourceCompiler.sources(project.kotlinSources(), ".kt");
        if (sources.isEmpty()) {
            return List.of();
        }
        var settings = project.kotlin();
        if (settings == null) {
            return List.of(new Remark(
                    true,
                    SourceCompiler.place(sources.getFirst())
                            + ": kontor dev compiles Kotlin only in a Maven project with"
                            + " kotlin-maven-plugin, such as `kontor new --kotlin` writes"));
        }
        var classPath = Stream.concat(Stream.of(classes), project.compileClassPath().stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        var arguments =
                new ArrayList<>(List.of("-no-stdlib", "-no-reflect", "-cp", classPath, "-d", classes.toString()));
        arguments.addAll(settings.options());
        sources.forEach(source -> arguments.add(source.toString()));
        return execute(loader(settings), arguments);
    }

    private ClassLoader loader(KotlinSettings settings) throws IOException {
        if (loader == null) {
            var jars = new ArrayList<URL>();
            for (var jar : settings.compiler()) {
                jars.add(jar.toUri().toURL());
            }
            loader = new URLClassLoader("kotlin", jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        }
        return loader;
    }

    private static List<Remark> execute(ClassLoader loader, List<String> arguments) {
        var said = new ByteArrayOutputStream();
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try (var out = new PrintStream(said, true, UTF_8)) {
            var type = loader.loadClass(COMPILER);
            var exit = type.getMethod("exec", PrintStream.class, String[].class)
                    .invoke(type.getConstructor().newInstance(), out, arguments.toArray(String[]::new));
            boolean hasFailed = !exit.toString().equals("OK");
            var text = said.toString(UTF_8).strip();
            return hasFailed || !text.isEmpty() ? List.of(new Remark(hasFailed, text)) : List.of();
        } catch (ReflectiveOperationException | LinkageError e) {
            return List.of(new Remark(true, "the Kotlin compiler has failed: " + Causes.root(e)));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void close() throws IOException {
        if (loader != null) {
            loader.close();
        }
    }
}

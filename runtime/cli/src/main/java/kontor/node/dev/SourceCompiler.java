package kontor.node.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Compiles one project with this JVM's compiler, which stays warm and keeps the project's jars open. All sources are
 * compiled each time, so a deleted file leaves nothing behind.
 */
final class SourceCompiler implements AutoCloseable {
    private final JavaCompiler javac;
    private final Project project;
    private final StandardJavaFileManager files;
    private final ProcessorLoader processors;
    private final KotlinCompiler kotlin;

    /**
     * A compiler diagnostic.
     *
     * @param error whether it is an error rather than a warning
     * @param text the location and the message, such as {@code src/main/java/bikes/Repair.java:12: ';' expected}
     */
    record Remark(boolean error, String text) {}

    /** Refused with KON-1953 when this Java has no compiler. */
    SourceCompiler(Project project) {
        this.javac = compiler();
        this.project = project;
        this.kotlin = new KotlinCompiler(project);
        this.files = javac.getStandardFileManager(null, Locale.ENGLISH, StandardCharsets.UTF_8);
        this.processors = new ProcessorLoader(project.processorPath());
        try {
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, project.compileClassPath());
            if (!project.processorPath().isEmpty()) {
                files.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, project.processorPath());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JavaCompiler compiler() {
        var javac = ToolProvider.getSystemJavaCompiler();
        if (javac == null) {
            throw new KontorException(
                    Code.NO_COMPILER,
                    "the Java at " + System.getProperty("java.home")
                            + " has no compiler; install a JDK, or point KONTOR_JAVA_HOME at one");
        }
        return javac;
    }

    /** Compiles all sources, including generated ones, into a folder. */
    List<Remark> compile(Path classes) throws IOException {
        var remarks = compileJava(classes);
        return remarks.stream().anyMatch(Remark::error)
                ? remarks
                : Stream.concat(remarks.stream(), kotlin.compile(classes).stream())
                        .toList();
    }

    private List<Remark> compileJava(Path classes) throws IOException {
        var sources = sources(project.sources(), ".java");
        if (sources.isEmpty()) {
            if (!sources(project.kotlinSources(), ".kt").isEmpty()) {
                return List.of();
            }
            var folder = project.sources().stream().findFirst().orElse(project.folder());
            return List.of(new Remark(true, place(folder) + ": there is no Java in this folder"));
        }
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
        files.setLocationFromPaths(
                StandardLocation.SOURCE_OUTPUT,
                List.of(Files.createDirectories(classes.resolveSibling(classes.getFileName() + "-generated"))));
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        javac.getTask(
                        null,
                        withProcessors(),
                        diagnostics,
                        project.options(),
                        null,
                        files.getJavaFileObjectsFromPaths(sources))
                .call();
        return diagnostics.getDiagnostics().stream()
                .filter(one -> one.getKind() != Diagnostic.Kind.NOTE)
                .map(this::remark)
                .toList();
    }

    private JavaFileManager withProcessors() {
        return new ForwardingJavaFileManager<>(files) {
            @Override
            public ClassLoader getClassLoader(Location location) {
                return location == StandardLocation.ANNOTATION_PROCESSOR_PATH
                        ? processors
                        : super.getClassLoader(location);
            }
        };
    }

    static List<Path> sources(List<Path> folders, String extension) throws IOException {
        var sources = new ArrayList<Path>();
        for (var folder : folders) {
            if (Files.isDirectory(folder)) {
                try (var found = Files.walk(folder)) {
                    found.filter(file -> file.toString().endsWith(extension)).forEach(sources::add);
                }
            }
        }
        return sources;
    }

    private Remark remark(Diagnostic<? extends JavaFileObject> diagnostic) {
        var error = diagnostic.getKind() == Diagnostic.Kind.ERROR;
        var message = (error ? "" : "warning: ") + diagnostic.getMessage(Locale.ENGLISH);
        var source = diagnostic.getSource();
        return new Remark(
                error,
                source == null
                        ? message
                        : place(Path.of(source.toUri())) + ":" + diagnostic.getLineNumber() + ": " + message);
    }

    /** Returns the path relative to the working directory, if the file is inside it. */
    static String place(Path file) {
        var here = Path.of("").toAbsolutePath();
        return (file.startsWith(here) ? here.relativize(file) : file).toString();
    }

    @Override
    public void close() {
        try {
            files.close();
            processors.dispose();
            kotlin.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.node.Businesses;
import kontor.sdk.Business;
import kontor.testkit.Rehearsal;
import kontor.vocabulary.VocabularyProcessor;
import org.jspecify.annotations.Nullable;

/** The files of a business as texts, which a test edits and builds as its author would. */
public record Sources(Map<String, String> files) {
    private static final String IMPORTS = """
            import static kontor.sdk.Do.*;
            import java.math.*;
            import java.util.*;
            import kontor.sdk.*;
            import kontor.sdk.builtin.Email.Mail;
            import org.jspecify.annotations.Nullable;
            """;

    /** Many tests start from the same sources. Each gets its own copy of the jar, which it may damage or delete. */
    private static final Map<Compilation, byte[]> JARS = new ConcurrentHashMap<>();

    private record Compilation(Map<String, String> files, String classPath) {}

    /** Returns a rehearsal of the business. */
    public Rehearsal rehearse(Path folder) {
        var businesses = Businesses.load(List.of(jar(folder)));
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(businesses.loader());
        try {
            return Rehearsal.rehearse(businesses.classes().getLast());
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** A vocabulary without nouns, and the name of its business. */
    public static Sources of(String pack, String business) {
        return new Sources(Map.of(
                pack + "/package-info.java",
                "@kontor.sdk.Vocabulary package " + pack + ";",
                "META-INF/services/kontor.sdk.Business",
                pack + "." + business));
    }

    /** Adds a type, such as {@code clinic.Chart}. */
    public Sources type(String name, String source) {
        return file(
                name.replace('.', '/') + ".java",
                "package " + name.substring(0, name.lastIndexOf('.')) + ";\n" + IMPORTS + source);
    }

    public Sources file(String name, String text) {
        var all = new TreeMap<>(files);
        all.put(name, text);
        return new Sources(all);
    }

    /** Replaces a text in all files and their names. */
    public Sources edit(String old, String by) {
        var all = new TreeMap<String, String>();
        files.forEach((name, text) -> all.put(name.replace(old, by), text.replace(old, by)));
        assertThat(all).as("the files after replacing " + old).isNotEqualTo(files);
        return new Sources(all);
    }

    /** Builds a new jar in a folder. Beside the sdk, its sources see the class path entries of the given classes. */
    public Path jar(Path folder, Class<?>... uses) {
        var compilation = new Compilation(Map.copyOf(files), classPath(uses));
        try {
            var known = JARS.get(compilation);
            if (known != null) {
                return Files.write(Files.createTempDirectory(folder, "release").resolve("business.jar"), known);
            }
            var jar = compiled(folder, List.of("-cp", compilation.classPath()));
            JARS.put(compilation, Files.readAllBytes(jar));
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Builds a new jar in a folder. Beside the sdk, its sources see the given jars, which it does not contain. */
    public Path jarUsing(Path folder, List<Path> libraries) {
        var all = Stream.concat(Stream.of(classPath()), libraries.stream().map(Path::toString));
        return compiled(folder, List.of("-cp", all.collect(Collectors.joining(File.pathSeparator))));
    }

    /** Builds a library for Java 11 in a folder. Its sources see the given jars alone. */
    public Path library(Path folder, Path... uses) {
        var all = Stream.concat(Stream.of(folder), Stream.of(uses)).map(Path::toString);
        return compiled(
                folder,
                List.of("-proc:none", "--release", "11", "-cp", all.collect(Collectors.joining(File.pathSeparator))));
    }

    private Path compiled(Path folder, List<String> options) {
        try {
            var work = Files.createTempDirectory(folder, "release");
            var classes = Files.createDirectory(work.resolve("classes"));
            var arguments = new ArrayList<>(
                    List.of("-d", classes.toString(), "-processor", VocabularyProcessor.class.getName()));
            // A jar that was built here holds its sources, too.
            arguments.add("-implicit:none");
            arguments.addAll(options);
            for (var entry : files.entrySet()) {
                var file = classes.resolve(entry.getKey());
                Files.createDirectories(file.getParent());
                Files.writeString(file, entry.getValue());
                if (entry.getKey().endsWith(".java")) {
                    arguments.add(file.toString());
                }
            }
            run("javac", arguments.toArray(String[]::new));
            var jar = work.resolve("business.jar");
            run("jar", "-cf", jar.toString(), "-C", classes.toString(), ".");
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // Opening all of the node's jars would take longer than the compilation.
    private static String classPath(Class<?>... uses) {
        return Stream.concat(Stream.of(Business.class, Nullable.class), Stream.of(uses))
                .map(type -> Path.of(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static void run(String tool, String... arguments) {
        var said = new StringWriter();
        assertThat(ToolProvider.findFirst(tool)
                        .orElseThrow()
                        .run(new PrintWriter(said), new PrintWriter(said), arguments))
                .as(said::toString)
                .isZero();
    }
}

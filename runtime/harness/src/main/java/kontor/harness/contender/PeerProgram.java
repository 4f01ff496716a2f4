package kontor.harness.contender;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.harness.system.Child;
import kontor.harness.system.Folders;
import kontor.harness.system.Tools;

/** The Java program of a peer: a Maven project of its own, which is built when it is first needed. */
record PeerProgram(Path project) {
    private static final String HEAP = "-Xmx1g";

    /** Builds it, unless the last build is newer than its sources. */
    void build(Consumer<String> progress) {
        var target = project.resolve("target");
        var stamp = target.resolve("built");
        var pom = project.resolve("pom.xml");
        long built = stamp.toFile().lastModified();
        var sources = Stream.of(project.resolve("src"), project.resolveSibling("shared"))
                .flatMap(folder -> Folders.tree(folder).stream());
        if (Stream.concat(Stream.of(pom), sources)
                .anyMatch(file -> file.toFile().lastModified() > built)) {
            progress.accept("building " + project);
            Folders.delete(target.resolve("lib"));
            Tools.maven(pom, Folders.create(target), "compile");
            Folders.write(stamp, "");
        }
    }

    Child start(Path folder, List<Integer> ports, Map<String, String> environment) {
        var classPath = project.resolve("target/classes") + File.pathSeparator + project.resolve("target/lib/*");
        var java = Child.JAVA_HOME.resolve("bin/java").toString();
        var command = new ArrayList<>(List.of(java, HEAP, "-XX:+UseCompactObjectHeaders", "-cp", classPath));
        // The launcher gives a node the same.
        if (Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage"))) {
            command.add("-XX:+UseTransparentHugePages");
        }
        command.add("kontor.peer." + project.getFileName() + ".Main");
        ports.forEach(port -> command.add(port.toString()));
        return Child.start("program", folder, command, environment);
    }

    /** The versions of the libraries with these names, and the heap. */
    String settings(String... libraries) {
        var jars = "(" + String.join("|", libraries) + ")-(\\d.*)\\.jar";
        return Folders.tree(project.resolve("target/lib")).stream()
                        .filter(Files::isRegularFile)
                        .map(jar -> String.valueOf(jar.getFileName()))
                        .filter(jar -> jar.matches(jars))
                        .map(jar -> jar.replaceAll(jars, "$1 $2"))
                        .collect(Collectors.joining(", "))
                + ", " + HEAP;
    }
}

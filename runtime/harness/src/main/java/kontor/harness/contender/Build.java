package kontor.harness.contender;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.harness.system.BenchException;
import kontor.harness.system.Child;
import kontor.harness.system.Folders;

/**
 * An installation of Kontor with the JVM flags for its nodes. It is a copy, so that a build in the meantime changes nothing, and
 * the start-up cache of the original is left alone.
 *
 * @param name its name in tables
 * @param origin the installation or jar that was copied
 * @param home the copy
 * @param flags JVM flags, after those of the installation
 * @param cached whether its nodes use the start-up cache
 * @param secondEdition whether its nodes run their businesses in edition 2
 */
public record Build(String name, Path origin, Path home, List<String> flags, boolean cached, boolean secondEdition) {
    private static final String JAR = "lib/kontor-node.jar";

    /** Copies an installation, or puts a node's jar together with the launcher of the sources. */
    public static Build copy(String name, Path origin, List<String> flags, Sources sources, Path home) {
        if (Files.isRegularFile(origin.resolve(JAR))) {
            for (var part : List.of("bin", "lib", "conf", "business-examples")) {
                Folders.copy(origin.resolve(part), home.resolve(part));
            }
        } else if (Files.isRegularFile(origin)) {
            Folders.copy(sources.root().resolve("runtime/dist/src"), home);
            Folders.copy(origin, home.resolve(JAR));
        } else {
            throw BenchException.missing(
                    origin + " is neither a node's jar nor an installation, which is a folder with " + JAR);
        }
        return new Build(name, origin, home, flags, false, false);
    }

    /** The same with flags that the given ones override. */
    public Build withDefaults(String... defaults) {
        var all = new ArrayList<>(List.of(defaults));
        all.addAll(flags);
        return new Build(name, origin, home, all, cached, secondEdition);
    }

    /** The same under another name. */
    public Build named(String other) {
        return new Build(other, origin, home, flags, cached, secondEdition);
    }

    /** The same with its businesses in edition 2. */
    public Build inSecondEdition() {
        return new Build("edition 2", origin, home, flags, cached, true);
    }

    Path business(Path jar) {
        return secondEdition ? SecondEdition.of(jar, home.resolve("edition-2")) : jar;
    }

    /** The same without the start-up cache. */
    public Build withoutCache() {
        return new Build(name, origin, home, flags, false, secondEdition);
    }

    /** The same with the start-up cache, which {@code kontor aot} trains first. */
    public Build withCache(Sources sources) {
        var with = new Build(name, origin, home, flags, true, secondEdition);
        if (cached || hasOwnCache()) {
            return with;
        }
        if (!Files.exists(home.resolve("business-examples"))) {
            for (var example :
                    List.of("vocabulary", "saas", "apifirst", "shop", "marketplace", "patterns", "newsletter")) {
                var jar = sources.example(example);
                Folders.copy(jar, home.resolve("business-examples/" + example + "/" + jar.getFileName()));
            }
        }
        Child.run("aot", home, with.command("aot"), with.environment(Map.of()));
        if (Folders.tree(home.resolve("cache")).stream()
                .noneMatch(file -> file.toString().endsWith(".aot"))) {
            throw BenchException.failed("kontor aot has written no start-up cache with the JVM flags " + flags);
        }
        return with;
    }

    /** Whether the flags settle the use of a start-up cache themselves. */
    public boolean hasOwnCache() {
        return flags.stream().anyMatch(flag -> flag.startsWith("-XX:AOT"));
    }

    /** Its origin and flags. */
    public String settings() {
        var cache = hasOwnCache() ? "" : cached ? ", start-up cache" : ", no start-up cache";
        return origin + cache + (flags.isEmpty() ? "" : ", " + String.join(" ", flags));
    }

    /** Starts one of its commands in a folder. */
    public Child start(Path folder, String name, String... arguments) {
        var command = new ArrayList<>(command(name));
        command.addAll(List.of(arguments));
        return Child.start(name, folder, command, environment(Map.of()));
    }

    List<String> command(String command) {
        return List.of("bash", home.resolve("bin/kontor").toString(), command);
    }

    Map<String, String> environment(Map<String, String> more) {
        // With any such flag the launcher neither reads a cache nor records one; this one is the JVM's default.
        var noCache = cached || hasOwnCache() ? "" : "-XX:AOTMode=auto ";
        var environment = new HashMap<>(more);
        environment.put("KONTOR_JAVA_HOME", Child.JAVA_HOME.toString());
        environment.put("KONTOR_JAVA_OPTS", noCache + String.join(" ", flags));
        return environment;
    }
}

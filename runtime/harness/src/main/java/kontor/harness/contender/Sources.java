package kontor.harness.contender;

import java.nio.file.Files;
import java.nio.file.Path;
import kontor.harness.system.BenchException;

/**
 * Kontor's source tree, and what its build has left there.
 *
 * @param root the folder with the launcher
 * @param version the version in the names of its jars
 */
public record Sources(Path root, String version) {
    /** The jar of the node. */
    public Path nodeJar() {
        return built("runtime/node/target/kontor-node.jar");
    }

    /** The jar with the businesses of the benchmarks. */
    public Path benchJar() {
        return built("runtime/bench/target/kontor-bench-" + version + ".jar");
    }

    /** The jar of the subscriptions library. */
    public Path subscriptionsJar() {
        return built("runtime/subscriptions/target/kontor-subscriptions-" + version + ".jar");
    }

    /** The jar of an example business, or of their vocabulary. */
    public Path example(String name) {
        return built("business-examples/" + name + "/target/kontor-examples-" + name + "-" + version + ".jar");
    }

    /** The project of a peer's program. */
    Path peer(String name) {
        return root.resolve("runtime/harness/peers").resolve(name);
    }

    private Path built(String path) {
        var file = root.resolve(path);
        if (!Files.exists(file)) {
            throw BenchException.missing(file + " is not there; build it with: mvn -DskipTests package");
        }
        return file;
    }
}

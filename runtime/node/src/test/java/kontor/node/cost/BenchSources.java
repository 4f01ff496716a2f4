package kontor.node.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kontor.node.Businesses;
import kontor.node.change.Sources;

/** Compiles businesses of the benchmarks. As a dependency, their jar would be loaded into the node of every other test. */
final class BenchSources {
    private static final Path BENCH = Path.of("../bench/src/main/java/kontor/bench");

    private static final String[] BUSINESSES = {
        "kontor.bench.CounterBusiness", "kontor.bench.WalletBusiness", "kontor.bench.SagaBusiness"
    };

    private BenchSources() {}

    static Businesses load(Path folder) throws IOException {
        var sources = Sources.of("kontor.bench.words", "")
                .file("META-INF/services/kontor.sdk.Business", String.join("\n", BUSINESSES));
        sources = with(sources, BENCH, List.of("CounterBusiness", "words/Counter", "WalletBusiness", "words/Wallet"));
        sources = with(sources, BENCH, List.of("SagaBusiness", "words/Order", "words/Product"));
        return Businesses.load(List.of(sources.jar(folder)));
    }

    private static Sources with(Sources sources, Path folder, List<String> names) throws IOException {
        var all = sources;
        for (var name : names) {
            all = all.file("kontor/bench/" + name + ".java", Files.readString(folder.resolve(name + ".java")));
        }
        return all;
    }
}

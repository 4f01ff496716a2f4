package kontor.node.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import kontor.ingress.Ingress;
import kontor.node.Businesses;
import kontor.node.HeapWatch;
import kontor.node.KontorNode;
import kontor.node.Logs;
import kontor.node.config.NodeConfig;
import kontor.sdk.spi.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts a node and blocks until it is stopped. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Start a node and run until it is stopped.",
        footer = {"", "Example: ./kontor run --business my-business/target/my-business.jar"})
public final class RunCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);
    private static final String LOOK_AROUND = """
              curl -s URL/rules          # what the businesses listen to
              curl -s URL/openapi.json   # every message that they accept, with its fields
              curl -s URL/db             # what they store; the console is at URL/
            """;

    private static final String WHILE_PAUSED = """
              ./kontor abandoned --url URL   # after a restore: the calls that may be repeated
              ./kontor resume --url URL
            """;

    /** The exit code when the cluster has continued without this node. */
    private static final int LOST = 4;

    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Mixin
    private final PortOption port = new PortOption();

    @Option(
            names = "--allow-lost-rules",
            description = "Start even if open runs belong to removed rules; those runs stay blocked.")
    private boolean allowLostRules;

    @Option(
            names = "--paused",
            description = "Pause all rules, schedules and deliveries until ./kontor resume. The pause survives"
                    + " restarts and applies to all nodes of a cluster.")
    private boolean paused;

    @Option(
            names = "--training",
            hidden = true,
            description = "Serve a few requests and stop. kontor aot uses this to build the start-up cache.")
    private boolean training;

    @Override
    public Integer call() throws Exception {
        Ingress.prepare();
        var config = config();
        Logs.use(config.log());
        config.report().remarks().forEach(LOG::warn);
        var businesses = Businesses.loadForNode(config);
        HeapWatch.start();
        var stop = new CompletableFuture<Optional<String>>();
        var stopped = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            stop.complete(Optional.empty());
                            await(stopped);
                        },
                        "stop"));
        Optional<String> lost;
        try {
            lost = serve(config, businesses, stop);
        } finally {
            stopped.countDown();
        }
        if (lost.isEmpty()) {
            return 0;
        }
        System.err.println(Code.LEFT_BY_CLUSTER + " the cluster has continued without this node: " + lost.get()
                + ". Its unfinished work continues on other nodes; start it again");
        return LOST;
    }

    /** Runs a node until it is stopped, or else returns why the cluster has left it. */
    private Optional<String> serve(NodeConfig config, Businesses first, CompletableFuture<Optional<String>> stop)
            throws Exception {
        var businesses = first;
        boolean isPaused = paused;
        for (boolean isFirst = true; !stop.isDone(); isFirst = false) {
            try (var node =
                    isPaused ? KontorNode.startPaused(config, businesses) : KontorNode.start(config, businesses)) {
                if (training) {
                    StartUpCache.exercise(node.url(), businesses);
                    break;
                }
                printBanner(node, businesses);
                if (isFirst) {
                    StartUpCache.writeIfMissing();
                }
                var lost = stop.applyToEither(node.lost().thenApply(Optional::of), why -> why)
                        .get();
                // The cluster also leaves a node whose entry in the roster is among the lost commits.
                if (lost.isEmpty() || !node.hasLostCommits()) {
                    return lost;
                }
                // Only a new node is sure to remember nothing of them.
                LOG.warn("{} the node starts again from what the database has", Code.COMMITS_LOST);
                businesses = node.deployments().businesses();
                isPaused = node.isPaused();
            }
        }
        return Optional.empty();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private NodeConfig config() {
        return port.applyTo(folder.config().withLostRules(allowLostRules));
    }

    /** Returns requests to try: those that a business has in a resource beside its class, or else ones that fit every business. */
    static String hints(Businesses businesses) {
        for (var business : businesses.classes()) {
            try (var own = business.getResourceAsStream(business.getSimpleName() + ".try.txt")) {
                if (own != null) {
                    return new String(own.readAllBytes(), StandardCharsets.UTF_8).indent(2);
                }
            } catch (IOException e) {
                LOG.debug("the requests that {} suggests cannot be read", business, e);
            }
        }
        return LOOK_AROUND;
    }

    private static void printBanner(KontorNode node, Businesses businesses) {
        var url = node.url();
        var madeUp = String.join(", ", node.config().http().madeUp());
        var store = node.config().store();
        var hints = hints(businesses);
        System.out.println("""

                Kontor runs at %1$s
                Data folder:   %2$s
                %6$s%4$s%5$s
                Try:
                %3$s""".formatted(
                url,
                node.config().data().toAbsolutePath().normalize(),
                (node.isPaused() ? WHILE_PAUSED : hints).replace("URL", url),
                madeUp.isEmpty() ? "" : "Simulated:     " + madeUp + " (KONTOR_ENV=production refuses them)\n",
                node.isPaused() ? "Paused:        no rule, schedule or delivery runs until ./kontor resume\n" : "",
                store.shared() ? "Store:         " + store.place() + "\n" : ""));
        System.out.flush();
    }
}

package kontor.harness.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import kontor.harness.system.BenchException;

/**
 * Sends traffic to servers, one load after the other, and keeps the totals. It shares the cores with what it measures, so it is
 * one thread, the caller's, that writes prepared bytes to non-blocking sockets.
 */
public final class LoadGenerator {
    private final List<InetSocketAddress> servers;
    private final Traffic traffic;
    private long sent;
    private long succeeded;

    /** Connections are spread evenly over the servers. */
    public LoadGenerator(List<InetSocketAddress> servers, Traffic traffic) {
        this.servers = servers;
        this.traffic = traffic;
    }

    /** Opens connections, sends the load, and waits for its last responses. Ends early when the servers are gone. */
    public Outcome run(Load load) {
        return run(load, new Balancer(servers));
    }

    /** The same through a balancer, which may end the load early. */
    public Outcome run(Load load, Balancer balancer) {
        try (var loop = new EventLoop(balancer, traffic, load, sent)) {
            var outcome = loop.run();
            sent += loop.sent();
            succeeded += outcome.succeeded();
            return outcome;
        } catch (IOException e) {
            throw BenchException.failed("no load can be sent to " + servers, e);
        }
    }

    /** Requests of all loads so far. */
    public long sent() {
        return sent;
    }

    /** Those of them with the expected response. */
    public long succeeded() {
        return succeeded;
    }
}

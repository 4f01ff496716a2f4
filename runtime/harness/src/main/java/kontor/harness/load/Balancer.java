package kontor.harness.load;

import java.net.InetSocketAddress;
import java.util.List;

/** The servers that take a load's requests. Another thread may change them during the load, and end it. */
public final class Balancer implements AutoCloseable {
    private final Timeline timeline = new Timeline();
    private volatile List<InetSocketAddress> servers;
    private volatile boolean closed;

    /** Connections are spread evenly over the servers. */
    public Balancer(List<InetSocketAddress> servers) {
        this.servers = servers;
    }

    /** Sends further requests to these servers. Requests in flight to others are still awaited. */
    public void use(List<InetSocketAddress> others) {
        servers = others;
    }

    InetSocketAddress serverOf(int connection) {
        var present = servers;
        return present.get(connection % present.size());
    }

    /** The successful responses over time, to be read when the load has ended. */
    public Timeline timeline() {
        return timeline;
    }

    boolean isClosed() {
        return closed;
    }

    /** Ends the load. */
    @Override
    public void close() {
        closed = true;
    }
}

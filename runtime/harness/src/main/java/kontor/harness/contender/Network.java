package kontor.harness.contender;

import java.io.IOException;
import java.time.Duration;
import kontor.harness.system.BenchException;
import kontor.testkit.tools.Wire;
import org.jspecify.annotations.Nullable;

/** The way from a contender to its PostgreSQL. */
public final class Network implements AutoCloseable {
    /** A relay takes time and processor time even without a delay, so there is none unless it is asked for. */
    public enum Route {
        DIRECT,
        RELAYED
    }

    private final int target;
    private final @Nullable Wire relay;
    private volatile Duration latency = Duration.ZERO;

    private final class Distance implements Wire.Gate {
        @Override
        public boolean isOpen(int origin, boolean forth) {
            return true;
        }

        @Override
        public Duration delay(boolean forth) {
            return latency;
        }
    }

    Network(int target, Route route) {
        this.target = target;
        try {
            relay = route == Route.RELAYED ? new Wire(target, _ -> 0, new Distance()) : null;
        } catch (IOException e) {
            throw BenchException.failed("the relay to PostgreSQL cannot listen on the loopback address", e);
        }
    }

    /** The port to which the contender connects. */
    int port() {
        return relay == null ? target : relay.port();
    }

    /** Makes the relay hold all bytes for so many milliseconds in each direction. */
    public void delay(int millis) {
        latency = Duration.ofMillis(millis);
    }

    /** The round trips so far; NaN without a relay. */
    public double roundTrips() {
        return relay == null ? Double.NaN : (double) relay.roundTrips();
    }

    @Override
    public void close() {
        if (relay != null) {
            relay.close();
        }
    }
}

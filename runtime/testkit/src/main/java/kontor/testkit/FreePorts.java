package kontor.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Free loopback ports, for processes that a test starts, stops and restarts. They are below the ephemeral range, where an
 * outgoing connection could take a port that was free a moment ago.
 */
public final class FreePorts {
    private static final int FIRST = 15_000;
    // Linux begins at 32,768, others at 49,152.
    private static final int END = 32_000;
    private static final int MAX_ATTEMPTS = 1_000;
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private FreePorts() {}

    /** Returns a free port that this process has not been given before. */
    public static int one() {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                if (GIVEN.add(port)) {
                    return socket.getLocalPort();
                }
            } catch (IOException e) {
                // The port is in use.
            }
        }
        throw new IllegalStateException("no port between " + FIRST + " and " + END + " is free on the loopback");
    }
}

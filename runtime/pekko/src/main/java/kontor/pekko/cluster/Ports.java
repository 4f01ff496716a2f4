package kontor.pekko.cluster;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.apache.pekko.actor.Address;

/** Tries to connect to the port of another node. */
public final class Ports {
    private static final int PROBE_MILLIS = 500;
    private static final int DESCRIBE_MILLIS = 1_000;

    private Ports() {}

    public enum State {
        OPEN,
        CLOSED,
        SILENT
    }

    public static State probe(Address address) {
        try {
            connect(address, PROBE_MILLIS);
            return State.OPEN;
        } catch (ConnectException e) {
            return State.CLOSED;
        } catch (IOException e) {
            return State.SILENT;
        }
    }

    /** Returns whether a process keeps a connection to this node open. A proxy with nothing behind it closes it. */
    public static boolean isServed(String node) {
        int colon = node.lastIndexOf(':');
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(node.substring(0, colon), Integer.parseInt(node.substring(colon + 1))),
                    DESCRIBE_MILLIS);
            return staysOpen(socket);
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean staysOpen(Socket socket) throws IOException {
        socket.setSoTimeout(DESCRIBE_MILLIS);
        try {
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException e) {
            return true;
        }
    }

    /** Describes a node that this one could not join. */
    public static String describe(Address address) {
        try {
            connect(address, DESCRIBE_MILLIS);
            return "can be connected to, but did not let this node in";
        } catch (UnknownHostException e) {
            return "has a name that cannot be resolved";
        } catch (IOException e) {
            return "cannot be connected to (" + e.getMessage() + ")";
        }
    }

    private static void connect(Address address, int millis) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(
                            address.getHost().orElseThrow(), address.getPort().orElseThrow()),
                    millis);
        }
    }
}

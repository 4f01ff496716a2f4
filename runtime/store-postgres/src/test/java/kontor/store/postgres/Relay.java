package kontor.store.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import kontor.testkit.postgres.PostgresServer;

/** Stands between a store and the tests' server, and does something to the next transaction of its writer. */
final class Relay implements AutoCloseable {
    enum Fault {
        /** The connection breaks just before the COMMIT. */
        CUT_BEFORE,
        /** The server commits, and its answer is lost. */
        CUT_AFTER,
        /** The COMMIT stays on its way until {@link #thaw}, as that of a frozen node. */
        FREEZE,
        /** The node's side breaks, and the whole transaction arrives at the {@link #thaw}. */
        DELAY
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicReference<Fault> next = new AtomicReference<>();
    private final CompletableFuture<Void> struck = new CompletableFuture<>();
    private final CompletableFuture<Void> thawed = new CompletableFuture<>();
    private final CompletableFuture<Void> answered = new CompletableFuture<>();

    Relay() throws IOException {
        run(() -> {
            while (true) {
                var node = listener.accept();
                var server = new Socket(
                        InetAddress.getLoopbackAddress(),
                        PostgresServer.shared().port());
                var isMuted = new AtomicBoolean();
                run(() -> requests(node, server, isMuted));
                run(() -> answers(node, server, isMuted));
            }
        });
    }

    private interface Io {
        void run() throws IOException;
    }

    private static void run(Io io) {
        Thread.startVirtualThread(() -> {
            try {
                io.run();
            } catch (IOException _) {
                // A side has closed.
            }
        });
    }

    /** Returns settings that lead through it. Statements are not prepared, so that their text passes each time. */
    PostgresSettings to(PostgresSettings direct) {
        var url = Schemas.url(
                "depot",
                Schemas.PASSWORD,
                listener.getLocalPort(),
                Schemas.DATABASE + "?sslmode=disable&prepareThreshold=0");
        return PostgresSettings.of(url, direct.schema());
    }

    void next(Fault fault) {
        next.set(fault);
    }

    void awaitFault() {
        struck.join();
    }

    void thaw() {
        thawed.complete(null);
    }

    /** Waits until the server has dealt with a transaction whose answer the node does not get. */
    void awaitLostAnswer() {
        answered.join();
    }

    private void requests(Socket node, Socket server, AtomicBoolean isMuted) throws IOException {
        var out = server.getOutputStream();
        var buffer = new byte[1 << 16];
        for (int length; (length = node.getInputStream().read(buffer)) > 0; ) {
            var text = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
            int commit = text.indexOf("COMMIT\0");
            var fault = commit >= 0 && text.contains(".expect(") ? next.getAndSet(null) : null;
            int first = fault == null ? length : fault == Fault.DELAY ? 0 : commit;
            out.write(buffer, 0, first);
            if (fault != null) {
                isMuted.set(fault != Fault.FREEZE);
                strike(fault, node, server);
                out.write(buffer, first, length - first);
            }
        }
        server.close();
    }

    private void strike(Fault fault, Socket node, Socket server) throws IOException {
        if (fault == Fault.CUT_BEFORE) {
            server.close();
        }
        if (fault == Fault.DELAY) {
            node.close();
        }
        struck.complete(null);
        if (fault == Fault.FREEZE || fault == Fault.DELAY) {
            thawed.join();
        }
    }

    private void answers(Socket node, Socket server, AtomicBoolean isMuted) throws IOException {
        try (node;
                server) {
            var buffer = new byte[1 << 16];
            for (int length; (length = server.getInputStream().read(buffer)) > 0; ) {
                if (isMuted.get()) {
                    answered.complete(null);
                    return;
                }
                node.getOutputStream().write(buffer, 0, length);
            }
        }
    }

    @Override
    public void close() throws IOException {
        thaw();
        listener.close();
    }
}

package kontor.node.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Stands between a node and PostgreSQL, and notes the round trips of each exchange. The connections must not be encrypted. */
final class Tap implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Exchange> exchanges = new ConcurrentLinkedQueue<>();

    /** What a client sends before it waits for the server. */
    record Trip(List<String> statements) {}

    /** The round trips of one transaction. */
    record Exchange(List<Trip> trips) {
        Stream<String> statements() {
            return trips.stream().flatMap(trip -> trip.statements().stream());
        }

        // The driver may send the settings for a query ahead of it.
        private boolean isComplete() {
            var all = statements().toList();
            return all.isEmpty()
                    || (all.getFirst().startsWith("BEGIN")
                            ? all.contains("COMMIT") || all.contains("ROLLBACK")
                            : !all.getLast().startsWith("SELECT set_config("));
        }
    }

    private interface Io {
        void run() throws IOException;
    }

    Tap(int port) throws IOException {
        start(() -> {
            while (true) {
                var node = listener.accept();
                start(() -> connect(node, port));
            }
        });
    }

    private static void start(Io io) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                io.run();
            } catch (IOException _) {
                // A side has closed.
            }
        });
    }

    private void connect(Socket node, int port) throws IOException {
        try (node;
                var server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            node.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            start(() -> {
                try (node) {
                    server.getInputStream().transferTo(node.getOutputStream());
                }
            });
            forward(
                    new DataInputStream(new BufferedInputStream(node.getInputStream())),
                    new DataOutputStream(new BufferedOutputStream(server.getOutputStream(), 1 << 16)));
        }
    }

    // A message is a letter, its length and its body. The first has no letter.
    private void forward(DataInputStream in, DataOutputStream out) throws IOException {
        var conversation = new Conversation();
        pass(in, out);
        while (true) {
            if (in.available() == 0) {
                out.flush();
            }
            byte kind = in.readByte();
            out.write(kind);
            conversation.hear((char) kind, pass(in, out));
        }
    }

    private static String pass(DataInputStream in, DataOutputStream out) throws IOException {
        int length = in.readInt();
        var body = in.readNBytes(length - Integer.BYTES);
        out.writeInt(length);
        out.write(body);
        return new String(body, UTF_8);
    }

    private final class Conversation {
        private final Map<String, String> prepared = new HashMap<>();
        private final List<String> statements = new ArrayList<>();
        private final List<Trip> trips = new ArrayList<>();

        // Parse has a name and a text, Bind a portal and that name, and Query a text. Query and Sync await an answer.
        void hear(char kind, String body) {
            var fields = body.split("\0", 3);
            switch (kind) {
                case 'P' -> prepared.put(fields[0], fields[1]);
                case 'B' -> statements.add(prepared.getOrDefault(fields[1], "").strip());
                case 'Q' -> statements.add(fields[0]);
                default -> {}
            }
            if (kind == 'S' || kind == 'Q') {
                endTrip();
            }
        }

        private void endTrip() {
            trips.add(new Trip(List.copyOf(statements)));
            statements.clear();
            var exchange = new Exchange(List.copyOf(trips));
            if (exchange.isComplete()) {
                exchanges.add(exchange);
                trips.clear();
            }
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Returns the exchanges since the last call. */
    List<Exchange> take() {
        return Stream.generate(exchanges::poll).takeWhile(Objects::nonNull).toList();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

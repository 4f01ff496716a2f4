package kontor.node.restore;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CopyOnWriteArrayList;

/** A mail server on the loopback address that takes every mail. */
public final class Mailbox implements AutoCloseable {
    private final ServerSocket server;
    private final List<String> recipients = new CopyOnWriteArrayList<>();

    private final List<String> mails = new CopyOnWriteArrayList<>();

    public Mailbox() {
        try {
            server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::accept);
    }

    public String settings() {
        return "kontor.mail { host = \"127.0.0.1\", port = " + server.getLocalPort() + ", security = none }\n";
    }

    /** Returns the recipient of each mail so far. */
    public List<String> recipients() {
        return List.copyOf(recipients);
    }

    /** Returns the text of each mail so far, with its headers. */
    public List<String> mails() {
        return List.copyOf(mails);
    }

    private void accept() {
        try {
            while (true) {
                var socket = server.accept();
                Thread.startVirtualThread(() -> talk(socket));
            }
        } catch (IOException e) {
            // It is closed.
        }
    }

    private void talk(Socket socket) {
        try (socket) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            var out = socket.getOutputStream();
            out.write("220 ready\r\n".getBytes(US_ASCII));
            var to = "";
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith("RCPT")) {
                    to = line.substring(line.indexOf('<') + 1, line.indexOf('>'));
                } else if (line.equals("DATA")) {
                    out.write("354 go on\r\n".getBytes(US_ASCII));
                    var mail = new StringJoiner("\r\n");
                    if (in.lines().peek(mail::add).anyMatch("."::equals)) {
                        mails.add(mail.toString());
                        recipients.add(to);
                    }
                }
                out.write((line.equals("QUIT") ? "221 bye\r\n" : "250 ok\r\n").getBytes(US_ASCII));
            }
        } catch (IOException | UncheckedIOException e) {
            // The node has gone.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}

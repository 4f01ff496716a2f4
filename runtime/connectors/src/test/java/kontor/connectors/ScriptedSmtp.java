package kontor.connectors;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** A scripted SMTP server, for cases that GreenMail cannot produce: refusals, extensions, a server that hangs up. */
final class ScriptedSmtp implements AutoCloseable {
    /** An answer after which the server hangs up: {@code "250 fine" + HANG_UP}, or without a word. */
    static final String HANG_UP = "\0";

    private final ServerSocket socket;
    private final UnaryOperator<String> script;
    private final List<String> heard = new CopyOnWriteArrayList<>();

    /** Gives every recipient this answer. */
    ScriptedSmtp(String answer) throws IOException {
        this(line -> line.startsWith("RCPT") ? answer : replyTo(line));
    }

    /** Answers each line by the script; {@code .} is the end of a mail, whose lines are not asked for. */
    ScriptedSmtp(UnaryOperator<String> script) throws IOException {
        this.script = script;
        this.socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
    }

    /** Returns the reply of a server that accepts everything. */
    static String replyTo(String line) {
        return switch (line.split(" ")[0]) {
            case "DATA" -> "354 go on";
            case "QUIT" -> "221 bye" + HANG_UP;
            default -> "250 fine";
        };
    }

    int port() {
        return socket.getLocalPort();
    }

    /** Every line that came, in UTF-8. */
    List<String> heard() {
        return heard;
    }

    private void serve() {
        while (!socket.isClosed()) {
            try {
                var client = socket.accept();
                Thread.ofVirtual().start(() -> talk(client));
            } catch (IOException e) {
                if (!socket.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void talk(Socket client) {
        try (client;
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
            say(client, "220 scripted");
            var inMail = false;
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                heard.add(line);
                inMail = inMail && !line.equals(".");
                if (!inMail) {
                    var answer = script.apply(line);
                    say(client, answer.replace(HANG_UP, ""));
                    if (answer.endsWith(HANG_UP)) {
                        return;
                    }
                    inMail = answer.startsWith("354");
                }
            }
        } catch (IOException e) {
            heard.add("broken: " + e.getMessage());
        }
    }

    private static void say(Socket client, String answer) throws IOException {
        if (!answer.isEmpty()) {
            client.getOutputStream().write((answer + "\r\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

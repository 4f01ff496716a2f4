package kontor.connectors;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import javax.net.SocketFactory;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/**
 * A connection for one mail. It overrides the library where that would report an accepted mail as failed, causing it to be sent
 * twice, or would lose the text of a refusal.
 */
final class SmtpConnection extends SMTPTransport {
    /** The socket factory for the property {@code mail.smtp.socketFactory}. */
    static final SocketFactory SOCKETS = new Sockets();

    // How long a server may take to accept a mail (RFC 5321, 4.5.3.2.6). A client that times out earlier sends it
    // twice.
    private static final Duration ACCEPT_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration QUIT_TIMEOUT = Duration.ofSeconds(1);
    private static final ScopedValue<SmtpConnection> CONNECTING = ScopedValue.newInstance();

    private @Nullable Socket socket;

    SmtpConnection(Session session) {
        super(session, new URLName("smtp", null, -1, null, null, null));
    }

    void open(MailSettings settings) throws MessagingException {
        ScopedValue.where(CONNECTING, this).call(() -> {
            connect(settings.host(), settings.port(), settings.user(), settings.password());
            return this;
        });
    }

    @Override
    protected void finishData() throws IOException, MessagingException {
        waitFor(ACCEPT_TIMEOUT);
        super.finishData();
    }

    private void waitFor(Duration answer) throws IOException {
        if (socket != null && !socket.isClosed()) {
            socket.setSoTimeout(Math.toIntExact(answer.toMillis()));
        }
    }

    // RSET is skipped: the connection is closed after each mail, and if the server hangs up after a refusal, a failed
    // RSET would
    // hide that refusal.
    @Override
    public synchronized void issueCommand(String command, int expected) throws MessagingException {
        if (!command.equals("RSET")) {
            super.issueCommand(command, expected);
        }
    }

    @Override
    public synchronized void close() {
        try {
            try {
                waitFor(QUIT_TIMEOUT);
            } finally {
                super.close();
            }
        } catch (IOException | MessagingException _) {
            // The mail's outcome is already known; a failure to close changes nothing.
        }
    }

    /** Gives a connection access to its socket, so that it can change the timeout. */
    private static final class Sockets extends SocketFactory {
        @Override
        public Socket createSocket() {
            var socket = new Socket();
            CONNECTING.get().socket = socket;
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            throw connected();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
            throw connected();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            throw connected();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
            throw connected();
        }

        private static SocketException connected() {
            return new SocketException("only unconnected sockets are made here");
        }
    }
}

package kontor.connectors;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the SMTP server.
 *
 * @param host its name or address
 * @param port its port
 * @param security how the connection is protected
 * @param user the user name, null for no authentication
 * @param password from the environment or a file, never from shared configuration
 * @param from the sender's address, such as {@code Acme <hello@acme.example>}
 * @param timeout for connecting, and for each reply of the server
 * @param connections the maximum number of mails sent concurrently; further ones wait
 */
public record MailSettings(
        String host,
        int port,
        Security security,
        @Nullable String user,
        @Nullable String password,
        String from,
        Duration timeout,
        int connections) {
    /** How the connection is protected. */
    public enum Security {
        /** Not at all: for a server on the same machine. */
        NONE,
        /** Upgraded by STARTTLS, which the server must offer (usually port 587). */
        STARTTLS,
        /** TLS from the first byte (usually port 465). */
        TLS
    }

    /** The settings without the password. */
    @Override
    public String toString() {
        return "MailSettings[" + host + ":" + port + ", " + security + ", user=" + user + ", from=" + from
                + ", timeout=" + timeout + ", connections=" + connections + "]";
    }
}

package kontor.node;

import java.util.function.Supplier;
import kontor.connectors.TaskMails;
import kontor.kernel.access.TaskSignatures;
import kontor.node.config.NodeConfig;
import kontor.pekko.PekkoNode;
import org.jspecify.annotations.Nullable;

/** Decides where the links in the mails of tasks lead. Without {@code http.public-url} only development has links. */
final class TaskLinks {
    private final NodeConfig config;
    private final TaskSignatures signatures;
    private volatile int port;

    TaskLinks(NodeConfig config, Supplier<byte[]> secret) {
        this.config = config;
        this.signatures = new TaskSignatures(secret);
        this.port = config.http().port();
    }

    TaskSignatures signatures() {
        return signatures;
    }

    /** Notes the server's port, which the configuration may have left to the system. */
    void listening(int actual) {
        port = actual;
    }

    /** Returns how mails get their links; null if they have none. */
    TaskMails.@Nullable Links forMails() {
        var customers = config.http().customers();
        if (customers.taskLinks().isZero() || (customers.publicUrl() == null && config.production())) {
            return null;
        }
        var readInConsole = !config.production() && config.connectors().mail() == null;
        return new TaskMails.Links(this::address, signatures, PekkoNode.CLOCK, readInConsole);
    }

    private String address() {
        var url = config.http().customers().publicUrl();
        var host = config.http().host();
        return url != null
                ? url
                : "http://" + (host.equals("0.0.0.0") || host.contains(":") ? "localhost" : host) + ":" + port;
    }
}

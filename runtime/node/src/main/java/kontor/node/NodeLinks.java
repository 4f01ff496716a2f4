package kontor.node;

import kontor.connectors.TaskMails;
import kontor.connectors.UnsubscribeLinks;
import kontor.ingress.Deployed;
import kontor.kernel.access.Signer;
import kontor.kernel.access.TaskSignatures;
import kontor.kernel.access.UnsubscribeSignatures;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.RuleModel;
import kontor.node.config.NodeConfig;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides where the links to tasks, files and payments lead. Without {@code http.public-url} only development has links. */
final class NodeLinks {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLinks.class);

    private final NodeConfig config;
    private volatile int port;

    NodeLinks(NodeConfig config) {
        this.config = config;
        this.port = config.http().port();
    }

    /** Notes the server's port, which the configuration may have left to the system. */
    void listening(int actual) {
        port = actual;
    }

    /** Returns how the mails of tasks get their links; null if they have none. */
    TaskMails.@Nullable Links forMails(TaskSignatures signatures) {
        if (config.http().customers().taskLinks().isZero() || !hasAddress()) {
            return null;
        }
        var readInConsole = !config.production() && config.connectors().mail() == null;
        return new TaskMails.Links(this::address, signatures, PekkoNode.CLOCK, readInConsole);
    }

    /** Returns how mails to a list get their links; null if they have none. */
    @Nullable
    UnsubscribeLinks forLists(Signer signer) {
        return hasAddress()
                ? new UnsubscribeLinks(this::address, new UnsubscribeSignatures(signer), !config.production())
                : null;
    }

    /** Warns if a release needs an address for checkout links, and the node has none. */
    void check(Deployed deployed) {
        var request = new Does("sends", $.CheckoutLink.request.name());
        var verb = deployed.model().verb(request.target());
        if (hasAddress() || verb == null || verb.shape().type() != CheckoutLink.Request.class) {
            return;
        }
        var rules = deployed.model().rules().stream()
                .filter(rule -> deployed.does().apply(rule).contains(request))
                .map(RuleModel::name)
                .toList();
        if (!rules.isEmpty()) {
            LOG.warn(
                    "{} the rules {} ask for checkout links, and wait whenever a customer needs one; set"
                            + " kontor.http.public-url (KONTOR_PUBLIC_URL)",
                    Code.NO_PLACE_FOR_FILES,
                    rules);
        }
    }

    private boolean hasAddress() {
        return config.http().customers().publicUrl() != null || !config.production();
    }

    /** Returns the beginning of a link. Refused (KON-1805) if the node has none. */
    String address() {
        if (!hasAddress()) {
            throw new KontorException(
                    Code.NO_PLACE_FOR_FILES,
                    "a link needs the address at which others reach this node; set kontor.http.public-url (KONTOR_PUBLIC_URL)");
        }
        var url = config.http().customers().publicUrl();
        var host = config.http().host();
        return url != null
                ? url
                : "http://" + (host.equals("0.0.0.0") || host.contains(":") ? "localhost" : host) + ":" + port;
    }
}

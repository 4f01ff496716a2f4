package kontor.node;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kontor.connectors.fetch.FetchConnector;
import kontor.connectors.fetch.FetchSettings;
import kontor.connectors.sandbox.Sandbox;
import kontor.connectors.shippo.ShippoConnector;
import kontor.connectors.shippo.ShippoSettings;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.ingress.Ingress;
import kontor.ingress.SandboxPages;
import kontor.kernel.model.Model;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Gateway;
import kontor.node.config.ConnectorSettings;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connectors for Stripe, Shippo and {@code fetch}. In development a sandbox stands in for any vendor without a key,
 * and for the examples' supplier. Production has no sandbox.
 */
final class Vendors implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Vendors.class);
    private static final String SUPPLIER = "https://supplier.example/";
    private static final String IN_SANDBOX = "sandbox:/";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<Connector> connectors;
    private final @Nullable Sandbox sandbox;
    private final boolean playsStripe;
    private volatile @Nullable SandboxWebhooks webhooks;

    private Vendors(List<Connector> connectors, @Nullable Sandbox sandbox, boolean playsStripe) {
        this.connectors = connectors;
        this.sandbox = sandbox;
        this.playsStripe = playsStripe;
    }

    /** Opens a node's connectors. Refused with KON-1001 if their settings are invalid. */
    static Vendors open(NodeConfig config) {
        return open(config, new NodeLinks(config));
    }

    static Vendors open(NodeConfig config, NodeLinks links) {
        var settings = config.connectors();
        if (config.production()) {
            return new Vendors(
                    List.of(
                            new StripeConnector(settings.stripe(), links::address),
                            new ShippoConnector(settings.shippo()),
                            new FetchConnector(rewriting(settings.fetch(), null))),
                    null,
                    false);
        }
        var sandbox = Sandbox.start(Clock.systemUTC(), folder(config), () -> links.address() + SandboxPages.PATH);
        try {
            return new Vendors(connectors(settings, sandbox, links), sandbox, settings.stripe() == null);
        } catch (RuntimeException e) {
            sandbox.close();
            throw e;
        }
    }

    private static Path folder(NodeConfig config) {
        return config.source().textOrNull("stripe.sandbox-folder") == null
                ? config.data().resolve("sandbox")
                : config.source().path("stripe.sandbox-folder");
    }

    private static List<Connector> connectors(ConnectorSettings settings, Sandbox sandbox, NodeLinks links) {
        var stripe = settings.stripe() != null
                ? settings.stripe()
                : new StripeSettings("sandbox", sandbox.stripe(), TIMEOUT);
        var shippo = settings.shippo() != null
                ? settings.shippo()
                : new ShippoSettings("sandbox", sandbox.shippo(), TIMEOUT);
        logSandbox(settings, sandbox);
        return List.of(
                new StripeConnector(stripe, links::address),
                new ShippoConnector(shippo),
                new FetchConnector(rewriting(settings.fetch(), sandbox)));
    }

    private static void logSandbox(ConnectorSettings settings, Sandbox sandbox) {
        if (settings.stripe() == null && settings.shippo() == null) {
            LOG.info("sandbox for Stripe and Shippo on {}: no money moves, no parcel ships", sandbox.url());
        } else if (settings.stripe() == null) {
            LOG.info("sandbox for Stripe on {}: no money moves", sandbox.url());
        } else if (settings.shippo() == null) {
            LOG.info("sandbox for Shippo on {}: no parcel ships", sandbox.url());
        }
    }

    private static FetchSettings rewriting(FetchSettings fetch, @Nullable Sandbox sandbox) {
        var rewrite = new LinkedHashMap<String, String>();
        if (sandbox != null) {
            rewrite.put(SUPPLIER, IN_SANDBOX + "supplier/");
        }
        rewrite.putAll(fetch.rewrite());
        rewrite.replaceAll((from, to) -> to.startsWith(IN_SANDBOX) ? inSandbox(from, to, sandbox) : to);
        return new FetchSettings(
                fetch.timeout(), fetch.maxAnswer(), fetch.allow(), fetch.credentials(), Map.copyOf(rewrite));
    }

    private static String inSandbox(String from, String to, @Nullable Sandbox sandbox) {
        if (sandbox == null) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "fetch.rewrite sends " + from + " to " + to
                            + ", but in production there is no sandbox; remove it, or name a real address");
        }
        LOG.info("the sandbox answers for {}", from);
        return sandbox.url() + to.substring(IN_SANDBOX.length());
    }

    List<Connector> connectors() {
        return connectors;
    }

    /** Lets the node serve the sandbox's payment page and receive its events, unless it uses Stripe itself. */
    void connect(Ingress ingress, Gateway gateway, Supplier<Model> model) {
        if (playsStripe && sandbox instanceof Sandbox playing) {
            ingress.serveSandbox((method, session, form) -> {
                var page = playing.page(method, session, form);
                return new SandboxPages.Page(page.status(), page.type(), page.body());
            });
            webhooks = new SandboxWebhooks(playing, gateway, model);
        }
    }

    @Override
    public void close() {
        if (webhooks instanceof SandboxWebhooks delivering) {
            delivering.close();
        }
        if (sandbox != null) {
            sandbox.close();
        }
    }
}

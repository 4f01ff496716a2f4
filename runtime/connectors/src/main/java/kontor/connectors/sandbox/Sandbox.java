package kontor.connectors.sandbox;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kontor.kernel.model.Json;

/**
 * An HTTP server on the loopback address that imitates Stripe, Shippo and a supplier, as far as the connectors use them. It
 * stores nothing on disk: generated values are derived from the idempotency key, so a restart changes no id.
 */
public final class Sandbox implements AutoCloseable {
    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final StripeSandbox stripe;

    private Sandbox(HttpServer server, Clock clock) {
        this.server = server;
 stripe = new StripeSandbox(clock, null, () -> url() + "checkout/");
        var shippo = new ShippoSandbox(url() + "shippo/", clock);
        var supplier = new SupplierSandbox();
        serve("/stripe/", stripe::answer);
        serve("/checkout/", stripe::page);
serve("/shippo/", shippo::answer);
        serve("/supplier/", supplier::answer);
        server.setExecutor(threads);
        server.start();
    }

    /** Starts it on a free port. */
    public static Sandbox start(Clock clock) {
        try {
            var loopback = InetAddress.getLoopbackAddress();
            return new Sandbox(HttpServer.create(new InetSocketAddress(loopback, 0), 0), clock);
        } catch (IOException e) {
            throw new UncheckedIOException("the sandbox cannot listen on the loopback address", e);
        }
    }

    private void serve(String path, Service service) {
        server.createContext(path, exchange -> {
            try (exchange) {
                answer(service, SandboxRequest.of(exchange, path)).send(exchange);
            }
        });
    }

    private static SandboxResponse answer(Service service, SandboxRequest request) {
        try {
            return service.answer(request);
        } catch (RuntimeException e) {
            return SandboxResponse.json(
                    400, Json.object().put("detail", "the sandbox cannot read the request: " + e.getMessage()));
        }
    }

    /** One of the imitated services. */
    @FunctionalInterface
    interface Service {
        SandboxResponse answer(SandboxRequest request);
    }

    /** Returns the base URL, with a trailing slash. */
    public String url() {
        return "http://" + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort() + "/";
    }

    /** Returns the base URL of the imitated Stripe. */
    public String stripe() {
        return url() + "stripe";
    }

    /** Returns the base URL of the imitated Shippo. */
    public String shippo() {
        return url() + "shippo";
    }

    /** Returns the base URL of the imitated supplier, whose catalogue is at {@code api/products}. */
    public String supplier() {
        return url() + "supplier/";
    }

    /** Returns the number of distinct payments taken since the start. */
    public int payments() {
        return stripe.payments();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}

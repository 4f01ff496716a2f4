package kontor.node.cli.doctor;

import java.time.Duration;
import kontor.ingress.HttpPort;
import kontor.ingress.IngressSettings;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeUnreachableException;
import kontor.node.cli.client.ProblemException;
import kontor.store.spi.Diagnosis;

/** Checks that the HTTP port is available. */
public final class PortCheck {
    private static final String NAME = "port";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private PortCheck() {}

    public static Diagnosis of(IngressSettings http) {
        var address = http.host() + ":" + http.port();
        if (http.port() == 0) {
            return Diagnosis.ok(NAME, "any free one on " + http.host());
        }
        return HttpPort.whyUnavailable(http)
                .map(failure -> taken(http, address, failure))
                .orElseGet(() -> Diagnosis.ok(NAME, address + " is free"));
    }

    private static Diagnosis taken(IngressSettings http, String address, Exception failure) {
        var other = "set KONTOR_HTTP_PORT to another port, or stop the program that uses this one";
        try (var client = new NodeClient("http://" + host(http.host()) + ":" + http.port(), null, TIMEOUT)) {
            client.get(ApiPath.of("health", "alive"));
            return Diagnosis.note(NAME, "a Kontor node answers at " + address, "to start a second one, " + other);
        } catch (ProblemException | NodeUnreachableException | IllegalArgumentException e) {
            return Diagnosis.failed(NAME, address + " is not available: " + failure.getMessage(), other);
        }
    }

    private static String host(String host) {
        if (host.equals("0.0.0.0") || host.equals("::")) {
            return "127.0.0.1";
        }
        return host.contains(":") ? "[" + host + "]" : host;
    }
}

package kontor.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kontor.node.Npm;
import kontor.node.Patience;
import kontor.testkit.tools.TestTools;

/** npm's {@code oidc-provider} in a process of its own, with the issuers of {@code serve.js}. */
final class CertifiedProvider implements AutoCloseable {
    /** Has signs that HTTP Basic must encode, as Entra ID's secrets do. */
    static final String SECRET = "s3cret~with+signs:&%";

    /** Never called: the browser stops when it is sent there. */
    static final String CONSOLE = "https://console.invalid/";

    private final Process process;
    private final String url;

    CertifiedProvider(Path folder) throws IOException, InterruptedException {
        Npm.install("identity-providers", folder);
        var log = folder.resolve("provider.log");
        process = TestTools.installed()
                .process("node", "serve.js", SECRET, CONSOLE)
                .directory(folder.toFile())
                .redirectError(log.toFile())
                .start();
        // The end of the process ends the reading, so a provider that hangs fails this test instead of holding up the
        // whole run.
        var started =
                new CompletableFuture<Boolean>().completeOnTimeout(false, Patience.USUAL.toSeconds(), TimeUnit.SECONDS);
        var _ = started.thenAccept(inTime -> {
            if (!inTime) {
                process.destroyForcibly();
            }
        });
        var address = process.inputReader()
                .lines()
                .filter(line -> line.startsWith("http"))
                .findFirst();
        started.complete(true);
        assertThat(address).as(Files.readString(log)).isPresent();
        url = address.orElseThrow();
    }

    String url() {
        return url;
    }

    /** Follows the provider's redirects as a new browser would, and returns the code that is meant for the console. */
    String login(String person, String page, String state) throws IOException, InterruptedException {
        try (var browser = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager())
                .build()) {
            var next = page + "&login_hint=" + person;
            while (next.startsWith(url + "/")) {
                var answer =
                        browser.send(HttpRequest.newBuilder(URI.create(next)).build(), BodyHandlers.ofString());
                next = answer.headers().firstValue("Location").orElseGet(answer::body);
            }
            assertThat(next).startsWith(CONSOLE + "?code=").contains("&state=" + state);
            return next.replaceFirst(".*\\?code=([^&]+).*", "$1");
        }
    }

    @Override
    public void close() {
        process.destroy();
    }
}

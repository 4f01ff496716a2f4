package kontor.node.growth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.node.Businesses;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.access.Caller.Answer;
import kontor.node.access.IdentityProvider;

/** A node of the {@link Firm}, with a mail server, an identity provider and a partner that rejects every POST. */
final class Site implements AutoCloseable {
    private static final String SECRET = "s".repeat(32);

    final IdentityProvider provider = new IdentityProvider();

    private final GreenMail smtp =
            new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP).dynamicPort());
    private final HttpServer partner =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private final Map<String, String> environment;
    private final Path data;
    private final Businesses firm;
    private TestNode node;

    Site(Path folder, Map<String, String> store) throws IOException {
        smtp.start();
        partner.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(exchange.getRequestMethod().equals("GET") ? 200 : 500, 1);
                exchange.getResponseBody().write('1');
            }
        });
        partner.start();
        provider.user("ada", Map.of("roles", List.of("reader")));
        var conf = Files.writeString(folder.resolve("kontor.conf"), """
                kontor {
                  shards = 2
                  http.limits.anonymous-per-minute = 0
                  fetch.allow = ["127.0.0.1"]
                  subscriptions.allow = ["127.0.0.1"]
                  webhooks.partner { scheme = hmac, header = Signature, secret-variable = SECRET }
                  secrets.token.variable = SECRET
                  settings.partner = "%s"
                  sql.books.url = "jdbc:sqlite:%s"
                  files.place = "%s"
                  http.oidc { issuer = "%s", client-id = %s }
                }
                """.formatted(
                        partner(),
                        folder.resolve("books.db"),
                        folder.resolve("files"),
                        provider.url(),
                        IdentityProvider.CLIENT));
        environment = new HashMap<>(store);
        environment.putAll(Map.of(
                "SECRET",
                SECRET,
                "KONTOR_CONF",
                conf.toString(),
                "KONTOR_HTTP_KEYS",
                "root=" + SECRET,
                "KONTOR_OIDC_CLIENT_SECRET",
                IdentityProvider.SECRET,
                "KONTOR_PUBLIC_URL",
                "http://localhost",
                "KONTOR_SMTP_HOST",
                "127.0.0.1",
                "KONTOR_SMTP_PORT",
                Integer.toString(smtp.getSmtp().getPort()),
                "KONTOR_SMTP_SECURITY",
                "none",
                "KONTOR_MAIL_FROM",
                "firm@example.com"));
        data = folder.resolve("data");
        firm = Firm.load(folder);
        node = TestNode.start(data, environment, firm);
    }

    void stop() {
        node.close();
    }

    void start() {
        node = TestNode.start(data, environment, firm);
        Caller.await(() -> root().get("/health/ready").status() == 200);
    }

    Caller root() {
        return new Caller(node.url(), SECRET);
    }

    String partner() {
        return "http://127.0.0.1:" + partner.getAddress().getPort() + "/";
    }

    Answer post(String path, String body, String... headers) {
        return succeeded(root().post(path, body, headers));
    }

    static Answer succeeded(Answer answer) {
        assertThat(answer.status()).as(answer::text).isLessThan(400);
        return answer;
    }

    /** Sends a verb, and waits until its runs have ended. */
    Answer ask(String verb, String data) {
        return post("/verbs/" + verb, data, "Prefer", "wait=60");
    }

    /** Sends a verb of {@code Job}, and returns its run when that is in a state. */
    String run(String verb, String id, String state) {
        var run = post("/verbs/Job." + verb, "{'id':'" + id + "'}").at("/runs/0/id");
        Caller.await(() -> root().get("/runs/" + run).at("/state").equals(state));
        return run;
    }

    void awaitIdle() {
        Caller.await(() -> root().get("/runs?limit=1&state=running").each("id").isEmpty());
    }

    /** Waits for the first mail to a person, and returns the segments of its link after the first one. */
    List<String> mailedLink(String person) {
        var address = person + "@example.com";
        Supplier<Optional<MimeMessage>> mail =
                () -> smtp.findReceivedMessages(user -> user.getEmail().equals(address), _ -> true)
                        .findFirst();
        Caller.await(() -> mail.get().isPresent());
        var text = GreenMailUtil.getBody(mail.get().orElseThrow()).replace("=\r\n", "");
        var link = Pattern.compile("http://localhost/(?:decide|unsubscribe)/([\\w/.-]+)")
                .matcher(text);
        assertThat(link.find()).as(text).isTrue();
        return List.of(link.group(1).split("/", -1));
    }

    /** Signs the body of the partner's webhook. */
    static String signature(String body) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(body.replace('\'', '"').getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        node.close();
        partner.stop(0);
        provider.close();
        smtp.stop();
    }
}

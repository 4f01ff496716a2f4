package kontor.node.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.change.Operator.await;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.node.TestNode;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.API;
import kontor.sdk.builtin.Analytics;
import kontor.sdk.spi.Run;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies at {@code /api} and {@code /webhooks} that no message could hold. */
@Tag("slow")
final class LargeBodiesTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final String SECRET = "topsecret-topsecret";

    private static TestNode node;
    private static Visitor root;
    private static Visitor customer;

    /** Takes files from customers, and hands them out. */
    public static final class Counter implements Business {
        record Order(StoredFile photo) {}

        final Rule push = on(
                        $.Webhook.received,
                        hook -> send(
                                $.Analytics.track,
                                Analytics.Track.of("pushed", hook.id())
                                        .with("last", String.valueOf(hook.at("/commits/59999/id")))
                                        .with("file", hook.raw().content())))
                .when(hook -> "main".equals(hook.at("/ref")));

        final Rule api = on($.API.called, call -> switch (String.valueOf(call.path())) {
            case "/describe" -> API.Response.ok(call.file().about());
            case "/mirror" -> API.Response.ok(call.file());
            case "/echo" -> API.Response.ok(call.body());
            case "/order" ->
                API.Response.ok(Map.of(
                        "photo", Run.current().read(call.body(), Order.class).photo()));
            default -> new API.Response(200, Map.of("Content-Type", "application/pdf"), new byte[] {37, -10});
        });
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        var conf = Files.writeString(
                folder.resolve("kontor.conf"), """
                kontor.shards = 4
                kontor.webhooks.hub { scheme = github, secret-file = "%s" }
                """.formatted(Files.writeString(folder.resolve("secret"), SECRET)));
        node = TestNode.start(
                null, Map.of("KONTOR_CONF", conf.toString(), "KONTOR_HTTP_KEYS", "root=" + KEY), Counter.class);
        root = new Visitor(node.url(), KEY);
        customer = new Visitor(node.url(), "anybody");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {999, 250_000, 8_000_000})
    void aBinaryBodyOfAnySizeIsAFile(int size) {
        var photo = Studio.photo(size, size);

        var about = customer.post("/api/describe?name=me.jpg", "image/jpeg", photo);
        var mirrored = customer.post("/api/mirror", "image/jpeg", photo);

        assertThat(about.at("/name") + " " + about.at("/type") + " " + about.at("/size"))
                .isEqualTo("me.jpg image/jpeg " + size);
        assertThat(mirrored.bytes()).isEqualTo(photo);
        assertThat(List.of(mirrored.header("Content-Type"), mirrored.header("Kontor-Body")))
                .containsExactly("image/jpeg", "");
    }

    @Test
    void bytesAreAnsweredAsTheyAreButNeverATextThatLooksLikeAFile() {
        var id = root.upload("secret").getBytes(UTF_8);

        assertThat(customer.get("/api/pdf").bytes()).containsExactly(37, -10);
        assertThat(customer.post("/api/echo", "text/plain", id).bytes()).isEqualTo(id);
    }

    @Test
    void aRuleThatReadsAnUnknownFileFromABodyIsRefused() {
        var id = root.upload("known");

        assertThat(customer.json("POST", "/api/order", "{'photo':'%s'}".formatted(id))
                        .at("/photo"))
                .isEqualTo(id);
        assertThat(customer.json("POST", "/api/order", "{'photo':'file_%s'}".formatted("0".repeat(32)))
                        .refusal())
                .isEqualTo("404 KON-1800");
    }

    @Test
    void aSignedWebhookOfSeveralMegabytesArrivesWholeAndOnce() throws Exception {
        var body = IntStream.range(0, 60_000)
                .mapToObj(i -> "{\"id\":\"c%d\",\"modified\":[\"src/main/some/folder/File%1$d.java\"]}".formatted(i))
                .collect(Collectors.joining(",", "{\"ref\":\"main\",\"commits\":[", "]}"))
                .getBytes(UTF_8);
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
        var signature = HexFormat.of().formatHex(mac.doFinal(body));
        Function<String, Integer> push = signed -> customer.send(
                        "POST",
                        "/webhooks/hub",
                        BodyPublishers.ofByteArray(body),
                        "X-GitHub-Delivery",
                        "g1",
                        "X-Hub-Signature-256",
                        "sha256=" + signed)
                .status();

        assertThat(Stream.of("0".repeat(64), signature, signature).map(push)).containsExactly(401, 202, 200);

        var seen = await(
                () -> root.get("/db/Event"), found -> !found.at("/items/0/id").isEmpty());
        assertThat(seen.at("/items/0/state/data/last")).isEqualTo("c59999");
        assertThat(root.get("/files/" + seen.at("/items/0/state/data/file")).bytes())
                .isEqualTo(body);
    }

    @Test
    void aProviderThatChecksTheAddressIsAnswered() {
        assertThat(customer.send("HEAD", "/webhooks/hub", BodyPublishers.noBody())
                        .status())
                .isEqualTo(200);
        assertThat(customer.get("/webhooks/hub?hub.mode=subscribe&hub.challenge=42")
                        .bytes())
                .asString(UTF_8)
                .isEqualTo("42");
        assertThat(customer.get("/webhooks/other").status()).isEqualTo(404);
    }
}

package kontor.node.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.TestNode;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.API;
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
}

package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.libraries.WorkshopExample;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A customer of the workshop, in a browser: sends a photo from a page of another origin, accepts the quote, and is forgotten. */
@UsesConsole
@Tag("slow")
class WorkshopPageTest {
    private static final String KEY = "k".repeat(32);
    private static final int PHOTO_BYTES = 8_000_000;

    private final Console console;
    private final HttpServer site = SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            WorkshopExample.FOLDER.toAbsolutePath().normalize(),
            SimpleFileServer.OutputLevel.NONE);
    private final String origin = "http://localhost:" + site.getAddress().getPort();

    @TempDir
    Path folder;

    WorkshopPageTest(Console console) {
        this.console = console;
        site.start();
    }

    @AfterEach
    void stop() {
        site.stop(0);
    }

    @Test
    void aPhotoComesFromAnotherOriginAndGoesWithItsPerson() throws IOException {
        try (var node = start();
                var window = console.open(origin)) {
            var staff = new Caller(node.url(), KEY);
            var repair = sendPhoto(window.page(), node.url());
            var photo = "/files/" + staff.get("/db/Repair/" + repair).at("/state/photo");
            Assertions.assertThat(staff.get(photo + "/about").at("/size")).isEqualTo(Integer.toString(PHOTO_BYTES));
            acceptQuote(window.page(), staff, repair);
            Caller.await(() -> bytesIn("backup") > PHOTO_BYTES);
            long onDisk = bytesIn("data/files");

            confirmErasure(window.page(), staff, repair);

            Assertions.assertThat(staff.get(photo).status()).isIn(404, 410);
            Assertions.assertThat(onDisk).isGreaterThanOrEqualTo(PHOTO_BYTES);
            Caller.await(() -> bytesIn("data/files") < PHOTO_BYTES && bytesIn("backup") < PHOTO_BYTES);
            Assertions.assertThat(staff.get("/db/Task").text()).doesNotContain("ada@example.com");
        }
    }

    private TestNode start() throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), """
                kontor.http.api { origins = ["%s"], public-paths = ["POST /repairs"] }""".formatted(origin));
        return TestNode.start(
                folder.resolve("data"),
                Map.of(
                        "KONTOR_CONF",
                        conf.toString(),
                        "KONTOR_HTTP_KEYS",
                        "ops=" + KEY,
                        "KONTOR_BACKUP_TO",
                        folder.resolve("backup").toString()),
                WorkshopExample.jar(folder));
    }

    private static String sendPhoto(Page page, String node) {
        var jpeg = new byte[PHOTO_BYTES];
        new Random(1).nextBytes(jpeg);
        System.arraycopy(new byte[] {(byte) 0xff, (byte) 0xd8, (byte) 0xff, (byte) 0xe0}, 0, jpeg, 0, 4);
        page.navigate("/");
        page.evaluate("url => document.forms[0].action = url", node + "/api/repairs");
        page.getByLabel("Your address").fill("ada@example.com");
        page.getByLabel("A photo").setInputFiles(new FilePayload("Stuhl für Ada.jpg", "image/jpeg", jpeg));
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Send"))
                .click();
        assertThat(page.locator("output")).not().isEmpty();
        var said = page.locator("output").textContent();
        Assertions.assertThat(said).startsWith("Thank you");
        return said.substring(said.lastIndexOf(' ') + 1);
    }

    private static void acceptQuote(Page page, Caller staff, String repair) {
        staff.post("/events", """
                {"type":"Repair.quoted","data":{"repair":"%s","price":180}}""".formatted(repair));
        Caller.await(() -> staff.get("/db/Delivery").text().contains("/decide/"));
        page.navigate(staff.get("/db/Delivery").at("/items/0/state/body").replaceFirst("(?s).*(http\\S+).*", "$1"));
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("yes"))
                .click();
        Caller.await(() -> "yes".equals(staff.get("/db/Repair/" + repair).at("/state/answer")));
        Assertions.assertThat(staff.get("/db/Repair/" + repair + "/history").text())
                .doesNotContain("link:ada");
    }

    private static void confirmErasure(Page page, Caller staff, String repair) {
        staff.post("/events", """
                {"type":"Repair.erase","data":{"repair":"%s"}}""".formatted(repair));
        var newest = "/db/Delivery?sort=-createdAt";
        Caller.await(() -> staff.get(newest).text().contains("Shall we erase"));
        page.navigate(staff.get(newest).at("/items/0/state/body").replaceFirst("(?s).*(http\\S+).*", "$1"));
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("erase"))
                .click();
        Caller.await(() ->
                staff.get("/runs?rule=Workshop.erase&state=completed").text().contains("Workshop.erase"));
        Assertions.assertThat(staff.get("/db/Repair/" + repair).text()
                        + staff.get(newest).text())
                .doesNotContain("ada@example.com");
    }

    // Files come and go meanwhile, which Files.walk does not bear.
    private long bytesIn(String place) {
        return bytesIn(folder.resolve(place).toFile());
    }

    private static long bytesIn(File file) {
        var inside = file.listFiles();
        return inside == null
                ? file.length()
                : Arrays.stream(inside).mapToLong(WorkshopPageTest::bytesIn).sum();
    }
}

package kontor.node.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.change.Sources;
import kontor.node.config.NodeConfig;
import kontor.node.files.Visitor.Answer;
import kontor.node.personal.Practice;
import kontor.node.restore.Mailbox;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files on a whole node, through HTTP. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
final class FilesTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final String JPEG = "image/jpeg";
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    @TempDir
    static Path folder;

    private static final Map<String, byte[]> POSTED = new ConcurrentHashMap<>();
    private static Mailbox mailbox;
    private static HttpServer partner;
    private static KontorNode node;
    private static Visitor root;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        mailbox = new Mailbox();
        partner = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", FilesTest::answer);
        partner.start();
        var conf = Files.writeString(folder.resolve("kontor.conf"), mailbox.settings() + """
                kontor {
                  shards = 4
                  fetch.allow = ["127.0.0.1"]
                  files.max-size = 4 MiB
                  http.roles {
                    curator { read = [Album], write = [Album] }
                    viewer { read = [Album] }
                    printer { read = [Album.show] }
                    host { read = [Guest], write = [Guest] }
                  }
                }""");
        var config = NodeConfig.load(
                conf,
                Map.of(
                        "KONTOR_HTTP_KEYS",
                        "root=" + KEY,
                        "KONTOR_OPENAI_URL",
                        partnerUrl() + "/v1",
                        "KONTOR_AI_MODEL",
                        "seeing"));
        node = KontorNode.start(
                config.withData(folder.resolve("data")).withPort(0),
                Businesses.load(List.of(Studio.SOURCES.jar(folder))));
        root = new Visitor(node.url(), KEY);
    }

    @AfterAll
    static void stop() throws IOException {
        node.close();
        partner.stop(0);
        mailbox.close();
    }

    private static String partnerUrl() {
        return "http://127.0.0.1:" + partner.getAddress().getPort();
    }

    /** Has a JPEG to download, which it calls a PNG, and answers anything that is posted as a model would. */
    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var isGet = exchange.getRequestMethod().equals("GET");
            POSTED.put(
                    exchange.getRequestURI().getPath(),
                    exchange.getRequestBody().readAllBytes());
            var body = isGet
                    ? Studio.photo(2_000_000, 5)
                    : "{'choices':[{'message':{'role':'assistant','content':'A beach'},'finish_reason':'stop'}]}"
                            .replace('\'', '"')
                            .getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", isGet ? "image/png" : "application/json");
            exchange.getResponseHeaders().add("Content-Disposition", "attachment; filename*=UTF-8''K%C3%BCste.jpg");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static Visitor as(String role) {
        var made = root.json("POST", "/keys", "{'name':'k%s','roles':['%s']}".formatted(System.nanoTime(), role));
        assertThat(made.status()).as(made::toString).isEqualTo(201);
        return new Visitor(node.url(), made.at("/key"));
    }

    private static List<Path> stored() {
        return Stream.of("files", "files-spool")
                .flatMap(name -> Studio.filesIn(folder.resolve("data").resolve(name)).stream())
                .toList();
    }

    private static String send(String verb, String data) {
        return root.json("POST", "/events", "{'type':'Album.%s','data':%s}".formatted(verb, data))
                .at("/runs/0/id");
    }

    private static void awaitState(String run, String state) {
        await(() -> root.get("/runs/" + run), found -> found.at("/state").equals(state));
    }

    private static void finish(String run) {
        awaitState(run, "sleeping");
        root.json("POST", "/runs/" + run + "/wake", "");
        awaitState(run, "completed");
    }

    @Test
    void anUploadComesBackByteForByteAndIsNeverAPage() throws Exception {
        var photo = Studio.photo(MAX_BYTES, 1);
        var made = root.post("/files?name=beach.jpg", JPEG, photo);
        var got = root.get(made.header("Location"));

        var hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(photo));
        assertThat(Stream.of("name", "type", "size", "sha256").map(member -> made.at("/" + member)))
                .containsExactly("beach.jpg", JPEG, "" + MAX_BYTES, hash);
        assertThat(got.bytes()).isEqualTo(photo);
        assertThat(got.header("Content-Type")).isEqualTo(JPEG);
        assertThat(root.send("HEAD", made.header("Location"), BodyPublishers.noBody())
                        .header("Content-Length"))
                .isEqualTo("" + MAX_BYTES);
        var page = root.get("/files/" + root.upload("a.html", "text/html", "<script>".getBytes(UTF_8)));
        assertThat(page.header("Content-Disposition")).startsWith("attachment;");
        assertThat(page.header("Content-Security-Policy")).startsWith("sandbox");
        assertThat(page.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(root.get("/files/" + root.upload("a.js", "text/javascript", new byte[0]))
                        .header("Content-Type"))
                .isEqualTo("text/plain");
    }

    @Test
    void aNameStaysAName() {
        var name = "../../\"Zoë\";\r\nX-Evil: 1\\.txt";
        var id = root.upload(name, "text/plain", new byte[] {65});
        var got = root.get("/files/" + id);

        assertThat(root.get("/files/" + id + "/about").at("/name")).isEqualTo(name);
        assertThat(got.header("X-Evil")).isEmpty();
        assertThat(got.header("Content-Disposition"))
                .isEqualTo("attachment; filename=\".._..__Zo_____X-Evil: 1_.txt\";"
                        + " filename*=UTF-8''.._.._%22Zo%C3%AB%22%3B__X-Evil%3A%201_.txt");
    }

    @Test
    void anUploadThatIsTooLargeOrOfAFalseTypeLeavesNothing() {
        var before = stored();
        var large = Studio.photo(MAX_BYTES + 1, 2);

        var answers = List.of(
                root.post("/files", JPEG, large),
                root.send("POST", "/files", BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large))),
                root.post("/files", "image/png", Studio.photo(99, 2)),
                root.post("/files", "multipart/form-data; boundary=x", new byte[9]),
                root.post("/files?name=" + "n".repeat(256), "text/plain", new byte[9]));

        assertThat(answers)
                .extracting(Answer::refusal)
                .containsExactly("413 KON-1802", "413 KON-1802", "415 KON-1803", "415 KON-1803", "422 KON-1804");
        assertThat(answers.get(2).at("/detail")).contains("declared as image/png", "is image/jpeg");
        assertThat(stored()).containsExactlyInAnyOrderElementsOf(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 900000\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\n40000\r\n"})
    void anUploadThatIsCutOffLeavesNothing(String framing) throws IOException {
        var before = stored();
        try (var socket = new Socket(
                InetAddress.getLoopbackAddress(), URI.create(node.url()).getPort())) {
            var head = "POST /files HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + KEY + "\r\n" + framing;
            socket.getOutputStream().write(head.getBytes(UTF_8));
            socket.getOutputStream().write(new byte[200_000]);
            socket.shutdownOutput();

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .contains(" 400 ", "KON-1809", "cut off");
        }
        assertThat(stored()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void anUploadWithTheSameKeyIsTheSameFile() {
        Supplier<String> upload =
                () -> root.send("POST", "/files", BodyPublishers.ofString("a"), "Idempotency-Key", "k")
                        .at("/id");

        assertThat(upload.get()).startsWith("file_").isEqualTo(upload.get()).isNotEqualTo(root.upload("a"));
    }

    @Test
    void aFileIsReadByItsUploaderAndByThoseWhoMayReadWhatRefersToIt() {
        var curator = as("curator");
        var viewer = as("viewer");
        var ids = Stream.of("cover", "photo", "scan", "typed")
                .map(curator::upload)
                .toList();
        Function<Visitor, List<Integer>> reads =
                who -> ids.stream().map(id -> who.get("/files/" + id).status()).toList();
        assertThat(reads.apply(curator)).containsOnly(200);
        assertThat(reads.apply(viewer)).containsOnly(403);

        var album = "{'cover':'%s','photos':['%s'],'pages':[{'number':1,'scan':'%s'}],'note':'%s'}"
                .formatted(ids.toArray());
        assertThat(curator.json("POST", "/db/Album/shared", album).at("/state/cover"))
                .isEqualTo(ids.getFirst());
        send("show", "{'id':'x','file':'%s'}".formatted(ids.getLast()));

        assertThat(reads.apply(viewer)).containsExactly(200, 200, 200, 403);
        assertThat(reads.apply(as("printer"))).containsExactly(403, 403, 403, 200);
        assertThat(reads.apply(as("host"))).containsOnly(403);
        assertThat(reads.apply(new Visitor(node.url(), ""))).containsOnly(401);
        assertThat(viewer.post("/files", "text/plain", new byte[1]).status()).isEqualTo(403);
    }

    @Test
    void anIdThatNamesNoFileOrThatOfOthersIsRefusedWhereItIsGiven() {
        var curator = as("curator");
        var foreign = root.upload("secret");
        var unknown = "file_" + "0".repeat(32);
        curator.json("POST", "/db/Album/own", "{'photos':[]}");

        var nested = curator.json("POST", "/db/Album/a", "{'pages':[{'number':1,'scan':'%s'}]}".formatted(foreign));
        var answers = List.of(
                nested,
                curator.json("PATCH", "/db/Album/own", "{'photos':{'$append':'%s'}}".formatted(foreign)),
                curator.json("PATCH", "/db/Album/own", "{'cover':'%s'}".formatted(unknown)),
                root.json("POST", "/events", "{'type':'Album.show','data':{'id':'x','file':'%s'}}".formatted(unknown)),
                root.json("POST", "/db/Album/own/show", "{'file':'%s'}".formatted(unknown)));

        assertThat(answers).extracting(Answer::refusal).containsOnly("422 KON-1808");
        assertThat(nested.at("/errors/0/pointer")).isEqualTo("/pages/0/scan");
        assertThat(root.json("POST", "/db/Album/a", "{'cover':'photo.jpg'}").refusal())
                .isEqualTo("422 KON-1422");
        assertThat(root.get("/files/" + unknown).refusal()).isEqualTo("404 KON-1800");
    }

    @Test
    void aSignedLinkNeedsNoKeyUntilItExpires() {
        var id = root.upload("linked");
        var anybody = new Visitor(node.url(), "");
        var link = root.json("POST", "/files/" + id + "/links", "").at("/url");
        var brief = root.json("POST", "/files/" + id + "/links?seconds=1", "").at("/url");

        assertThat(anybody.get(link).bytes()).asString(UTF_8).isEqualTo("linked");
        assertThat(anybody.get(link.replace(id, root.upload("other"))).refusal())
                .isEqualTo("403 KON-1806");
        assertThat(anybody.get(link.replace("signed/", "signed/9")).refusal()).isEqualTo("403 KON-1806");
        assertThat(await(() -> anybody.get(brief), answer -> answer.status() != 200)
                        .at("/detail"))
                .contains("expired");
    }

    @Test
    void rulesAndStepsMakeAndReadFilesAcrossAReplay() {
        finish(send("print", "{'id':'printed','file':'%s'}".formatted(root.upload("Grüezi"))));
        int before = stored().size();
        finish(send("make", "{'id':'made','text':'by a rule'}"));
        awaitState(send("develop", "{'id':'developed','text':''}"), "completed");

        assertThat(root.get("/db/Album/printed").at("/state/note")).isEqualTo("note.txt: Grüezi");
        assertThat(new Visitor(node.url(), "")
                        .get(root.get("/db/Album/made").at("/state/note"))
                        .bytes())
                .asString(UTF_8)
                .isEqualTo("by a rule");
        assertThat(root.get("/files/" + root.get("/db/Album/developed").at("/state/cover"))
                        .bytes())
                .containsExactly(65);
        assertThat(stored()).hasSize(before + 2);
    }

    @Test
    void aPersonalFileIsEncryptedAndGoesWithItsPerson() throws IOException {
        var photo = Studio.photo(1_000_000, 4);
        System.arraycopy("a mole on the left cheek".getBytes(UTF_8), 0, photo, 500, 24);
        var id = root.upload("lovelace.jpg", JPEG, photo);
        var guest = root.json("POST", "/db/Guest", "{'name':'Ada','portrait':'%s'}".formatted(id));
        var bystander = root.upload("terms");
        root.json("PATCH", "/db/Guest/" + guest.at("/id"), "{'name':'%s'}".formatted(bystander));
        assertThat(as("host").get("/files/" + id).bytes()).isEqualTo(photo);
        assertThat(Practice.filesWith(folder.resolve("data"), List.of("left cheek", "lovelace")))
                .isEmpty();

        assertThat(root.json("POST", "/db/Guest/" + guest.at("/id") + "/forget", "")
                        .status())
                .isEqualTo(204);

        assertThat(root.get("/files/" + id).refusal()).isEqualTo("410 KON-1801");
        await(FilesTest::stored, files -> !files.toString().contains(id));
        assertThat(root.get("/files/" + bystander).status()).isEqualTo(200);
    }

    @Test
    void aFileToWhichAPersonalTextOnlyLinksOutlastsThePerson() {
        var terms = root.upload("terms");
        root.json("POST", "/db/Guest/tom", "{'name':'Tom, who has signed /files/%s','terms':'%1$s'}".formatted(terms));

        assertThat(root.json("POST", "/db/Guest/tom/forget", "").status()).isEqualTo(204);

        assertThat(root.get("/files/" + terms).status()).isEqualTo(200);
    }

    @Test
    void anAttachmentArrivesByteForByteUnderItsName() throws Exception {
        var text = "one\ntwo\r\n.\rGrüezi".getBytes(UTF_8);
        send(
                "mail",
                "{'id':'ada@example.com','file':'%s'}"
                        .formatted(root.upload("../Grüße\r\n\"1\".txt", "text/plain", text)));

        var sent = await(mailbox::mails, mails -> !mails.isEmpty()).getFirst().getBytes(UTF_8);
        var parts = (Multipart)
                new MimeMessage(Session.getInstance(new Properties()), new ByteArrayInputStream(sent)).getContent();
        assertThat(parts.getBodyPart(0).getContent()).isEqualTo("Here it is");
        assertThat(parts.getBodyPart(1).getFileName()).isEqualTo(".._Grüße__\"1\".txt");
        assertThat(parts.getBodyPart(1).getInputStream()).hasBinaryContent(text);
    }

    @Test
    void aFileIsFetchedSentOnAndShownToAModel() {
        var photo = Studio.photo(2_000_000, 5);
        awaitState(send("relay", "{'id':'relayed','url':'%s/photo'}".formatted(partnerUrl())), "completed");

        var album = root.get("/db/Album/relayed");
        assertThat(root.get("/files/" + album.at("/state/cover") + "/about").at("/name"))
                .isEqualTo("Küste.jpg");
        assertThat(POSTED.get("/photo/copy")).isEqualTo(photo);
        assertThat(Json.parse(Objects.requireNonNull(POSTED.get("/v1/chat/completions")))
                        .at("/messages/0/content/0/image_url/url")
                        .asText())
                .isEqualTo("data:image/jpeg;base64," + Base64.getEncoder().encodeToString(photo));
        assertThat(album.at("/state/note")).isEqualTo("A beach");
    }

    @Test
    void aBusinessKeepsItsOwnStoredFileItsNounFileAndItsFieldFiles(@TempDir Path other) {
        var jar = Sources.of("cabinet", "Cabinet")
                .type("cabinet.StoredFile", "public record StoredFile(String path) {}")
                .type("cabinet.File", "@Noun public record File(String id, List<StoredFile> files) {}")
                .type("cabinet.Cabinet", """
                        public final class Cabinet implements Business {
                            final Rule add = on($.File.created, file -> { db.update($.File, file.id(), $.File.files.append(new StoredFile("a"))); });
                        }""")
                .jar(other);

        var noun = Objects.requireNonNull(
                Businesses.load(List.of(jar)).code().model().noun("File"));
        assertThat(noun.fields().getLast().shape().word()).isEqualTo("list of StoredFile");
        assertThat(noun.fields()).noneMatch(FileForm::isIn);
    }

    private static Visitor.Answer part(String path, String... headers) {
        return new Visitor(node.url(), "").send("GET", path, BodyPublishers.noBody(), headers);
    }

    @SeededTest(49)
    void anyRangeOfALinkHasThoseBytesWhateverAMailServiceAddsToTheLink(long seed) {
        var film = Studio.photo(300_000, 9);
        var link = root.json("POST", "/files/" + root.upload("film.jpg", JPEG, film) + "/links", "")
                        .at("/url") + "?utm_source=mail";
        var random = new Random(seed);
        for (int round = 0; round < 20; round++) {
            int first = random.nextInt(film.length);
            int last = first + random.nextInt(film.length);
            var got = part(link, "Range", "bytes=" + first + "-" + (round % 4 == 0 ? "" : last));
            int end = round % 4 == 0 ? film.length : Math.min(last + 1, film.length);

            assertThat(got.status() + " " + got.header("Content-Range"))
                    .isEqualTo("206 bytes " + first + "-" + (end - 1) + "/300000");
            assertThat(got.bytes()).isEqualTo(Arrays.copyOfRange(film, first, end));
        }
        var tag = part(link).header("ETag");
        assertThat(part(link, "Range", "bytes=-5", "If-Range", tag).bytes())
                .isEqualTo(Arrays.copyOfRange(film, 299_995, 300_000));
        assertThat(part(link, "Range", "bytes=-5", "If-Range", "\"other\"").bytes())
                .isEqualTo(film);
        assertThat(part(link, "If-None-Match", tag).status()).isEqualTo(304);
        assertThat(Stream.of("300000-", "-0", "99999999999999999999-")
                        .map(range -> part(link, "Range", "bytes=" + range).refusal()))
                .containsOnly("416 KON-1416");
        assertThat(Stream.of("bytes=5-2", "bytes=0-1,4-5", "lines=1-2", "bytes=-")
                        .map(range -> part(link, "Range", range).status()))
                .containsOnly(200);
    }
}

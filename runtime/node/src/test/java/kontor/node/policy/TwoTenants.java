package kontor.node.policy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import kontor.node.access.Caller;
import kontor.node.change.Sources;
import kontor.node.policy.RandomRequests.Request;

/** A node on which the rows of the tenant jazz are always the same, and the private data of the tenant rock depends on a seed. */
final class TwoTenants implements AutoCloseable {
    static final int ROWS = 6;

    /** Times, generated ids and traces, which differ between any two nodes. */
    private static final Pattern INCIDENTAL = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|file_[0-9a-f]{32}|\\b[0-9a-z]{24,26}\\b|\\b[0-9a-f]{32}\\b|http://[\\w.:]+");

    /** Each role but the first has one mistake, which the comparison must notice. */
    private static final Sources SOURCES = Ticketing.with("""
            final Policy rows = Policy.forRole("leaks-rows").reads($.Booking);
            final Policy fields = Policy.forRole("leaks-a-field").reads($.Show, where($.Show.published.is(true))).only($.Show.margin);
            final Policy files = Policy.forRole("leaks-a-file").reads($.Show, where($.Show.published.is(true))).only($.Show.contract);
            final Policy ids = Policy.forRole("leaks-ids").reads($.Scan).only();
            final Policy behind = Policy.forRole("leaks-behind-a-reference").reads($.Booking).whose($.Booking.organiser, "org").reads($.Show);
            """)
            // A new venue becomes searchable a moment after its write, and so not at the same request on both nodes.
            .edit(".writes($.Venue)", ".reads($.Venue)");

    private final Ticketing site;
    private final Map<String, Caller> callers = new HashMap<>();
    private final String foreignFile;
    private final Path download;

    TwoTenants(Path folder, long seed) throws IOException {
        site = new Ticketing(folder, SOURCES, "kontor.http.limits.anonymous-per-minute = 0");
        download = folder.resolve("download.xlsx");
        var random = new Random(seed);
        var rock = site.key("rock", "'staff'", "{'org':'rock'}");
        foreignFile = rock.post("/files?name=SECRET.txt", "SECRET-" + seed).at("/id");
        for (int i = 0; i < ROWS; i++) {
            addRows("a" + i, "jazz", new Random(i), "own");
            site.create(
                    "Show",
                    "{'id':'p%d','organiser':'rock','title':'Public','published':true,'left':50,'margin':%d,'notes':'SECRET-%d','contract':'%s'}"
                            .formatted(i, random.nextInt(100), random.nextInt(9), foreignFile));
            for (var show : List.of("p" + i, "b" + i)) {
                site.create(
                        "Booking",
                        "{'id':'a-%1$s','buyer':'a0','organiser':'jazz','show':'%1$s','seats':1}".formatted(show));
            }
            // Half of the other tenant's ids exist on one node only.
            if (i % 2 == 0 || i % 4 == 1 + 2 * (seed % 2)) {
                addRows("b" + i, "rock", random, "SECRET");
                changeRows("b" + i, rock, random);
            }
        }
        var venues = site.root().get("/db/Venue").each("id").size();
        Caller.await(() -> site.root()
                        .post("/db/Venue/search", "{'text':'hall'}")
                        .each("id")
                        .size()
                == venues);
    }

    private void addRows(String id, String organiser, Random random, String mark) {
        var text = mark + "-" + random.nextInt(9);
        var buyer = id.charAt(0) + "0";
        site.create("Buyer", "{'id':'%s','email':'%s','credit':%d}".formatted(id, text, random.nextInt(100)));
        site.create(
                "Venue",
                "{'id':'%s','organiser':'%s','name':'%s hall','guests':['%s']}"
                        .formatted(id, organiser, text + " " + id, buyer));
        site.create("Scan", "{'id':'%s','organiser':'%s','gate':'%s'}".formatted(id, organiser, text));
        site.create(
                "Task",
                "{'id':'%s','kind':'k','title':'%s','state':'open','assignee':'%s@example.com'}"
                        .formatted(id, text, organiser));
        site.create(
                "Show",
                "{'id':'%s','organiser':'%s','title':'%s','published':%s,'left':%d,'margin':%d,'notes':'%s','venue':'%s'}"
                        .formatted(
                                id,
                                organiser,
                                text,
                                organiser.equals("jazz") && random.nextBoolean(),
                                random.nextInt(100),
                                random.nextInt(100),
                                text,
                                id));
        site.create(
                "Booking",
                "{'id':'%s','buyer':'%s','organiser':'%s','show':'%s','seats':%d,'address':'%s'}"
                        .formatted(id, buyer, organiser, id, random.nextInt(100), text));
    }

    // The other tenant uses up idempotency keys, too.
    private static void changeRows(String id, Caller rock, Random random) {
        for (int i = random.nextInt(3); i > 0; i--) {
            rock.send(
                    "PATCH",
                    "/db/Show/" + id,
                    "{'left':" + random.nextInt(100) + "}",
                    "Idempotency-Key",
                    "key" + random.nextInt(20));
        }
        if (random.nextInt(3) == 0) {
            rock.send("DELETE", "/db/Show/" + id, "");
        }
    }

    Caller root() {
        return site.root();
    }

    /** Returns what a caller of the tenant jazz with this role gets, without the incidental parts. */
    String answer(String role, Request request) {
        var caller = role.equals("anyone")
                ? site.anyone()
                : callers.computeIfAbsent(
                        role,
                        _ -> site.key(
                                role.replace(':', '-'),
                                "'" + role + "'",
                                "{'org':'jazz','sub':'a0','email':'jazz@example.com'}"));
        if (request.isStream()) {
            return firstOfStream(caller, request);
        }
        var answer = caller.send(
                request.method(),
                request.path().replace(RandomRequests.FOREIGN_FILE, foreignFile),
                request.body().replace(RandomRequests.FOREIGN_FILE, foreignFile),
                request.headers().toArray(String[]::new));
        var text = answer.status() == 200 && request.path().startsWith("/workbooks")
                ? sheet(caller, request.path())
                : answer.text();
        return answer.status() + " " + INCIDENTAL.matcher(text).replaceAll("…");
    }

    // The log's stream sends nothing at first.
    private static String firstOfStream(Caller caller, Request request) {
        try (var live = new Live(caller, request.path(), request.body())) {
            var first = live.status() == 200 && request.path().startsWith("/events") ? "" : live.line();
            return live.status() + " " + INCIDENTAL.matcher(first).replaceAll("…");
        }
    }

    private String sheet(Caller caller, String path) {
        try {
            var connection = URI.create(caller.url() + path).toURL().openConnection();
            if (!caller.key().isEmpty()) {
                connection.setRequestProperty("Authorization", "Bearer " + caller.key());
            }
            try (var in = connection.getInputStream()) {
                Files.copy(in, download, StandardCopyOption.REPLACE_EXISTING);
            }
            try (var zip = new ZipFile(download.toFile())) {
                var cells = new StringBuilder();
                for (var entry : zip.stream()
                        .filter(one -> one.getName().startsWith("xl/"))
                        .toList()) {
                    cells.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
                return cells.toString();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        site.close();
    }
}

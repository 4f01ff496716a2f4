package kontor.node.language.meaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.node.TestNode;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.words.Event;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sample of drawn programs, without sleeps, does on a real node what the {@link Interpreter} allows. */
@Tag("slow")
class DrawnProgramsOnANodeTest {
    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    @Seeded
    void inBothEditions() throws Exception {
        var seeds = Seeds.first(100).stream().boxed().collect(Collectors.groupingBy(DrawnProgramsTest::business));
        for (var edition : seeds.entrySet()) {
            try (var node = TestNode.start(null, Map.of(), edition.getKey())) {
                for (long seed : edition.getValue()) {
                    begin(node, seed);
                }
                edition.getValue().forEach(seed -> awaitEnd(node, seed));
                // A program may have gone on after a state in which it could have ended.
                edition.getValue()
                        .forEach(seed -> DrawnProgramsTest.judge(storyOf(seed), seed, false, lines(node, seed)));
            }
        }
    }

    private static boolean hasChoices(long seed) {
        return Math.floorMod(seed, 4) > 1;
    }

    private static Story storyOf(long seed) {
        return Story.of(seed, false, hasChoices(seed));
    }

    private void begin(TestNode node, long seed) throws Exception {
        var story = storyOf(seed);
        for (var event : story.before()) {
            send(node, DrawnProgramsTest.verb(event), new Recital.Cue("r" + seed, event.number()));
        }
        send(node, $.Recital.begun, new Recital.Begun("r" + seed, seed, false, hasChoices(seed)));
        for (var event : story.events()) {
            send(node, DrawnProgramsTest.verb(event), new Recital.Cue("r" + seed, event.number()));
            if (event.equals(story.halt())) {
                send(node, $.Recital.halted, new Recital.Halted("r" + seed));
            }
        }
    }

    private void send(TestNode node, Event<?> verb, Object payload) throws Exception {
        var body = Json.text(Json.object().put("type", verb.name()).set("data", Json.of(payload)));
        var request = HttpRequest.newBuilder(URI.create(node.url() + "/events"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));

        assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(202);
    }

    private static void awaitEnd(TestNode node, long seed) {
        long since = System.nanoTime();
        while (!new Interpreter(storyOf(seed), seed % 2 == 0, false, lines(node, seed)).allows()
                && System.nanoTime() - since < Patience.USUAL.toNanos()) {
            Patience.pause(since);
        }
    }

    private static List<String> lines(TestNode node, long seed) {
        return VirtualRecital.linesOf(node.store(), "r" + seed);
    }
}

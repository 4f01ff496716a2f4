package kontor.node.process;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.node.webhook.Partner;
import kontor.node.webhook.Partner.Request;
import kontor.seeds.TakesMinutes;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every acknowledged event reaches the partner, in the order of its subject, although a node is killed on the way. */
class WebhooksKillNineIT {
    private static final int SUBJECTS = 6;
    private static final int ROUND = 20;
    private static final String GITHUB = "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17";

    @TempDir
    Path folder;

    @AutoClose
    private final Partner partner = new Partner();

    private Path configuration() throws IOException {
        var secret = Files.writeString(folder.resolve("secret"), "It's a Secret to Everybody");
        return Files.writeString(
                folder.resolve("kontor.conf"),
                Partner.ALLOWED + "kontor.webhooks.github { scheme = github, secret-file = \"" + secret + "\" }");
    }

    @Test
    void onOneNode() throws IOException {
        try (var node = NodeProcess.start(
                folder,
                NodeProcess.saas(),
                Map.of("KONTOR_CONF", configuration().toString()))) {
            var secret = subscribe(node).get("secret");
            assertThat(fromGitHub(node, "d-1")).isEqualTo(202);
            post(node, 0);
            partner.awaitTaken(1);
            // Now some are sent, some queued, and these are only accepted.
            post(node, 1);
            node.kill();
            node.restart();
            post(node, 2);
            assertArrived(3, secret);
            assertThat(fromGitHub(node, "d-2")).isEqualTo(200);
        }
    }

    @Test
    @UsesCluster
    @TakesMinutes
    void inACluster() throws IOException {
        configuration();
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            try (var cluster =
                    ClusterProcesses.start(folder, cassandra.address().getPort(), 3, NodeProcess.saas(), "hooks")) {
                try {
                    killOneOf(cluster);
                } catch (AssertionError | IOException e) {
                    throw new AssertionError(cluster.logs(), e);
                }
            }
        }
    }

    private void killOneOf(ClusterProcesses cluster) throws IOException {
        var made = subscribe(cluster.node(0));
        assertThat(fromGitHub(cluster.node(0), "d-1")).isEqualTo(202);
        assertThat(fromGitHub(cluster.node(1), "d-2")).isEqualTo(200);
        post(cluster.node(1), 0);
        partner.awaitTaken(1);
        post(cluster.node(0), 1);
        cluster.node(1).kill();
        assertArrived(2, made.get("secret"));
        int before = partner.taken().size();
        var replay = "/subscriptions/" + made.get("id") + "/replay";
        assertThat(cluster.node(0).post(replay, "{\"since\":\"2020-01-01\"}").statusCode())
                .isEqualTo(202);
        var all = partner.awaitTaken(before + 2 * ROUND * SUBJECTS);
        assertInOrder(all.subList(before, all.size()), 2);
    }

    private Map<String, String> subscribe(NodeProcess node) throws IOException {
        var answer = node.post(
                "/subscriptions", "{\"url\":\"%s\",\"events\":[\"Account.limitReached\"]}".formatted(partner.url()));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        var made = Json.parse(answer.body());
        return Map.of(
                "id", made.path("id").asText(), "secret", made.path("secret").asText());
    }

    private static int fromGitHub(NodeProcess node, String id) throws IOException {
        return node.post("/webhooks/github", "Hello, World!", "X-Hub-Signature-256", GITHUB, "X-GitHub-Delivery", id)
                .statusCode();
    }

    /** One batch, with the next numbers of each subject. */
    private static void post(NodeProcess node, int round) throws IOException {
        var event = """
                {"specversion":"1.0","id":"e-%d","source":"/test","type":"Account.limitReached",
                 "data":{"account":"a-%d","feature":"reports","usage":%d,"limit":1}}""";
        var batch = IntStream.range(round * ROUND * SUBJECTS, (round + 1) * ROUND * SUBJECTS)
                .mapToObj(i -> event.formatted(i, i % SUBJECTS, i / SUBJECTS))
                .collect(joining(",", "[", "]"));
        var request = HttpRequest.newBuilder(node.url().resolve("/events"))
                .header("Content-Type", "application/cloudevents-batch+json")
                .POST(HttpRequest.BodyPublishers.ofString(batch));
        var answer = node.send(request.build());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    }

    private void assertArrived(int rounds, String secret) {
        partner.await(
                () -> partner.taken().stream().map(Request::id).distinct().count() >= (long) rounds * ROUND * SUBJECTS);
        assertThat(partner.taken()).allMatch(request -> request.isSignedWith(secret));
        assertInOrder(partner.taken(), rounds);
    }

    // The request that was in flight may arrive twice, but never after a later one.
    private static void assertInOrder(List<Request> requests, int rounds) {
        var bySubject = requests.stream()
                .map(Request::json)
                .collect(groupingBy(
                        event -> event.path("subject").asText(),
                        mapping(event -> event.at("/data/usage").asInt(), toList())));
        assertThat(bySubject).hasSize(SUBJECTS).allSatisfy((_, numbers) -> {
            assertThat(numbers).isSorted();
            assertThat(numbers.stream().distinct()).hasSize(rounds * ROUND);
        });
    }
}

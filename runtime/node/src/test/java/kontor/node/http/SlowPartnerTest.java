package kontor.node.http;

import static kontor.sdk.Do.in;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.examples.vocabulary.$;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.port.Futures;
import kontor.node.TestNode;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose partner does not answer. */
@Tag("slow")
class SlowPartnerTest {
    private static final CountDownLatch ANSWERS = new CountDownLatch(1);
    private static final Set<String> HEARD = Collections.synchronizedSet(new LinkedHashSet<>());

    public static final class Sync implements Business {
        final Rule sync = on(
                        $.Customer.signup,
                        customer -> step("sync", _ -> {
                            if (customer.id().equals("tenant")) {
                                ANSWERS.await();
                                HEARD.add(customer.name());
                            }
                        }))
                .inOrder();
    }

    public static final class Reminders implements Business {
        static final List<String> SENT = new CopyOnWriteArrayList<>();

        final Rule remind = on($.Customer.signup, customer -> {
            if (customer.id().equals("first")) {
                var due = in(seconds(1));
                for (int i = 0; i < 12; i++) {
                    send(
                            $.Customer.signup,
                            Json.as(
                                    ((ObjectNode) Json.of(customer))
                                            .put("id", "later")
                                            .put("name", "n" + i),
                                    customer.getClass()),
                            due);
                }
            } else {
                step("remind", _ -> {
                    SENT.add(customer.name());
                });
            }
        });
    }

    @Test
    void largeMessagesThatAreDelayedUntilTheSameInstantKeepTheirOrder(@TempDir Path folder) {
        try (var node = TestNode.start(folder, Map.of(), Reminders.class)) {
            var client = new Client(node.url());
            batch(client, 0, 1, _ -> "first");

            Client.eventually(() -> client.get("/health/ready"), _ -> Reminders.SENT.size() == 12);
            assertThat(Reminders.SENT)
                    .containsExactlyElementsOf(
                            IntStream.range(0, 12).mapToObj(i -> "n" + i).toList());
        }
    }

    private static Client.Answer batch(Client client, int from, int until, IntFunction<String> customer) {
        var events =
                IntStream.range(from, until).mapToObj(i -> """
                {"specversion":"1.0","id":"%d","source":"/crm","type":"Customer.signup",
                 "data":{"id":"%s","email":"a@example.com","name":"%d","company":"%s"}}""".formatted(i, customer.apply(i), i, "x".repeat(5_000)));
        return client.post(
                "/events",
                events.collect(Collectors.joining(",", "[", "]")),
                "Content-Type: application/cloudevents-batch+json");
    }

    @Test
    void onlyTheSubjectThatIsBehindIsRefusedAndItsBacklogSurvivesARestartInOrder(@TempDir Path folder)
            throws IOException {
        var conf = Map.of(
                "KONTOR_CONF",
                Files.writeString(folder.resolve("conf"), "kontor.runs.waiting-per-subject = 100")
                        .toString());
        try (var node = TestNode.start(folder.resolve("data"), conf, Sync.class)) {
            var client = new Client(node.url());
            assertThat(batch(client, 0, 120, _ -> "tenant").status()).isEqualTo(202);

            var refused = batch(client, 200, 300, i -> i == 250 ? "tenant" : "other" + i);
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.text()).contains("'tenant'", "The batch is not stored");
            assertThat(batch(client, 200, 600, i -> "other" + i).text())
                    .contains("\"duplicate\":false")
                    .doesNotContain("\"duplicate\":true");
            assertThat(batch(client, 118, 121, _ -> "tenant").text())
                    .contains("2 of the batch's 3 events are stored", "\"/2\"")
                    .doesNotContain("\"/1\"");
            var stored = Futures.await(node.store().shard(Ids.shard("tenant", 128), Instant.EPOCH));
            assertThat(stored.active()).hasSizeLessThan(10);
        }
        try (var node = TestNode.start(folder.resolve("data"), conf, Sync.class)) {
            var client = new Client(node.url());
            ANSWERS.countDown();
            Client.eventually(
                    () -> client.get("/events/119"), answer -> answer.text().contains("completed"));
            assertThat(HEARD)
                    .containsExactlyElementsOf(
                            IntStream.range(0, 120).mapToObj(Integer::toString).toList());
        }
    }
}

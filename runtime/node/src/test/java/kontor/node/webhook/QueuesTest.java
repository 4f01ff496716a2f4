package kontor.node.webhook;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.on;
import static kontor.testkit.Rehearsal.START;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.personal.Quotations;
import kontor.kernel.webhook.Outgoing;
import kontor.kernel.webhook.Outgoing.Attempt;
import kontor.kernel.webhook.Outgoing.EventRef;
import kontor.kernel.webhook.Outgoing.Page;
import kontor.kernel.webhook.Outgoing.Result;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.WebhookDelivery;
import kontor.sdk.builtin.WebhookDelivery.State;
import kontor.sdk.builtin.WebhookSubscription;
import kontor.sdk.builtin.WebhookSubscription.Operation;
import kontor.sdk.builtin.WebhookSubscription.Request;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The queues of a subscription in virtual time. A replay fills them. */
@Tag("slow")
class QueuesTest {
    private static final Attempt SENT = new Attempt(Result.SENT, 200, null, null);
    private static final Attempt DOWN = new Attempt(Result.FAILED, 503, "the partner answered 503", null);
    private static final String DOWN_URL = "https://down.example/";

    /** Hears every message but those of the queues. */
    public static final class Audit implements Business {
        final Rule everything = on($.everything, _ -> {});
    }

    private static Request request(Operation operation) {
        return new Request("s", operation, null, null, null, null, null, START, "s.0.1");
    }

    /** One queue with the events e1, e2, …; the partner answers by the event. */
    private static Rehearsal queued(Class<? extends Business> business, int events, Function<String, Attempt> partner) {
        var page = new Page(
                IntStream.rangeClosed(1, events)
                        .mapToObj(i -> new EventRef("/events", "e" + i, "Order.created", "o-1"))
                        .toList(),
                1,
                1);
        var story = rehearse(business);
        for (var quiet : List.of(Outgoing.NEW_SECRET, Outgoing.DELETE_SECRETS, Outgoing.ANNOUNCE, Outgoing.WARN)) {
            story.answering(Outgoing.CONNECTOR, quiet, _ -> null);
        }
        return story.answering(Outgoing.CONNECTOR, Outgoing.SCAN, _ -> page)
                .answering(
                        Outgoing.CONNECTOR,
                        Outgoing.POST,
                        post -> post.path("url").asText().equals(DOWN_URL)
                                ? partner.apply(post.path("event").asText())
                                : SENT)
                .when(
                        $.WebhookSubscription.manage,
                        new Request("s", Operation.CREATE, DOWN_URL, List.of("*"), null, 1, null, null, null))
                .when($.WebhookSubscription.manage, request(Operation.REPLAY));
    }

    private static Rehearsal queued(int events, Function<String, Attempt> partner) {
        return queued(BuiltIn.class, events, partner);
    }

    private static Request moved() {
        return new Request("s", Operation.CHANGE, "https://up.example/", null, null, null, null, null, null);
    }

    private static List<String> posted(Rehearsed world) {
        return world.calls().stream()
                .filter(call -> call.operation().equals(Outgoing.POST))
                .map(call -> call.request().path("event").asText())
                .toList();
    }

    private static List<State> states(Rehearsed world) {
        return world.list($.WebhookDelivery).stream()
                .map(WebhookDelivery::state)
                .toList();
    }

    @Test
    void aFailingDeliveryIsRetriedForFiveDaysAndThenPausesItsSubscription() {
        queued(2, _ -> DOWN)
                .after(days(4))
                .then(world -> assertThat(
                                world.entity($.WebhookSubscription, "s").state())
                        .isEqualTo(WebhookSubscription.State.ACTIVE))
                .after(days(30))
                .then(world -> {
                    assertThat(world.entity($.WebhookSubscription, "s").reason())
                            .contains("five days", "503");
                    assertThat(posted(world)).containsOnly("e1").hasSizeBetween(100, 140);
                })
                .when($.WebhookSubscription.manage, moved())
                .then(world -> assertThat(states(world)).containsExactly(State.RETRYING, State.QUEUED))
                .when($.WebhookSubscription.manage, request(Operation.RESUME))
                .then(world -> assertThat(states(world)).containsExactly(State.SENT, State.SENT))
                .thenNothingFails();
    }

    @Test
    void theReasonOfAPauseAndItsWarningOmitWhatIsEncrypted() {
        var error = "the partner answered 422: " + Quotations.of("0".repeat(32) + ":c2VjcmV0");
        queued(1, _ -> new Attempt(Result.FAILED, 422, error, Duration.ofHours(1)))
                .after(days(6))
                .then(world -> {
                    assertThat(world.entity($.WebhookSubscription, "s").reason())
                            .endsWith("answered 422: …");
                    assertThat(world.calls().getLast().request().asText()).contains("KON-4503", "answered 422: …;");
                });
    }

    @Test
    void aQueueEndsTheSameWhereverTheNodeDies() {
        queued(2, _ -> DOWN)
                .when($.WebhookSubscription.manage, moved())
                .afterCrashAtEveryStep()
                .after(hours(1))
                .then(world -> assertThat(posted(world)).containsExactly("e1", "e1", "e2"));
    }

    @Test
    void aLongQueueIsSentInOrderAndUnheardByWildcards() {
        queued(Audit.class, 100, _ -> SENT).then(world -> {
            assertThat(posted(world))
                    .isEqualTo(
                            IntStream.rangeClosed(1, 100).mapToObj(i -> "e" + i).toList());
            assertThat(world.runs("Audit.everything")).hasSizeBetween(1, 10);
        });
    }

    @Test
    void resumingAgainAndAgainDoesNotMultiplyTheRetries() {
        var story = queued(1, _ -> new Attempt(Result.FAILED, 429, "slow down", Duration.ofHours(1)));
        for (int i = 0; i < 5; i++) {
            story.when($.WebhookSubscription.manage, request(Operation.RESUME));
        }
        story.after(Duration.ofMinutes(70))
                .then(world -> assertThat(posted(world)).hasSize(1 + 5 + 1));
    }

    @Test
    void goneIsPausedAtOnceAndASkippedDeliveryLetsTheNextOnePass() {
        queued(2, event -> event.equals("e1") ? new Attempt(Result.FAILED, 410, "gone", null) : SENT)
                .after(days(1))
                .then(world -> assertThat(posted(world)).containsExactly("e1"))
                .when($.WebhookSubscription.manage, request(Operation.SKIP))
                .when($.WebhookSubscription.manage, request(Operation.RESUME))
                .then(world -> assertThat(states(world)).containsExactly(State.SKIPPED, State.SENT));
    }

    @Test
    void anEventThatIsGoneFromTheLogExpiresAndADeletedSubscriptionSkipsTheRest() {
        queued(3, event -> event.equals("e1") ? new Attempt(Result.MISSING, null, "missing", null) : DOWN)
                .after(hours(1))
                .when($.WebhookSubscription.manage, request(Operation.DELETE))
                .after(days(1))
                .then(world -> assertThat(states(world)).containsExactly(State.EXPIRED, State.SKIPPED, State.SKIPPED))
                .thenNothingFails();
    }
}

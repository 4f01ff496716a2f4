package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.START;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import kontor.kernel.builtin.Composed;
import kontor.kernel.builtin.Handed;
import kontor.sdk.Audience;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Delivery.Release;
import kontor.sdk.builtin.Delivery.State;
import kontor.sdk.builtin.Email.Mail;
import kontor.testkit.words.$;
import kontor.testkit.words.Buyer;
import kontor.testkit.words.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fate of mails during and after an outage of their server. */
@Tag("when-testkit-changes")
class DeliveryRehearsalTest {
    static final class Newsletter implements Business {
        final Rule placed = on(
                $.Order.placed,
                order -> send(
                        $.Email.send,
                        Mail.text(Audience.of($.Buyer, $.Buyer.id), "News", "Text")
                                .unsubscribe("https://acme.example/stop/{id}?list=news")));
    }

    private static final Handed AWAY = Handed.later("connection refused");

    private static Rehearsal mails(int count) {
        var story = rehearse(Newsletter.class);
        for (int i = 1; i <= count; i++) {
            story.when($.Email.send, Mail.text("c" + i + "@example.com", "Your invoice", "Text"));
        }
        return story;
    }

    /** A server that is down for the first attempts of each mail. */
    private static Function<JsonNode, Object> awayFor(int tries) {
        return delivery -> delivery.get("attempts").asInt() < tries ? AWAY : Handed.sent();
    }

    private static List<State> states(Rehearsed world) {
        return world.deliveries().stream().map(Delivery::state).toList();
    }

    private static Instant sentAt(Rehearsed world, Delivery delivery) {
        return world.history($.Delivery, delivery.id()).getLast().time();
    }

    @Test
    void aMailOutlastsAnOutageOfThreeQuartersOfAnHour() {
        mails(1).answering("email", "deliver", awayFor(14))
                .afterCrashAtEveryStep()
                .after(hours(3))
                .thenNothingFails()
                .then(world -> {
                    var mail = world.deliveries().getFirst();
                    assertThat(mail.state()).isEqualTo(State.SENT);
                    assertThat(mail.attempts()).isEqualTo(15);
                    assertThat(mail.error()).isNull();
                    assertThat(sentAt(world, mail)).isAfter(START.plus(minutes(45)));
                });
    }

    @Test
    void aMailIsRetriedForFiveDaysAndAtLeastOnceAnHour() {
        mails(1).answering("email", "deliver", _ -> AWAY).after(days(7)).then(world -> {
            var mail = world.deliveries().getFirst();
            assertThat(mail.state()).isEqualTo(State.FAILED);
            assertThat(mail.error()).isEqualTo("connection refused");
            assertThat(mail.attempts()).isBetween(100, 135);
            assertThat(Duration.between(START, sentAt(world, mail))).isBetween(days(5), days(5).plusHours(2));
        });
    }

    @Test
    void releaseSendsAtOnceWhatWaitsAndWhatHasFailed() {
        var isBack = new AtomicBoolean();
        mails(3).answering("email", "deliver", delivery -> {
                    var isFirst = delivery.get("to").asText().equals("c1@example.com");
                    return isBack.get() ? Handed.sent() : isFirst ? Handed.refused("550 relaying denied") : AWAY;
                })
                .after(hours(10))
                .then(world ->
                        assertThat(states(world)).containsExactlyInAnyOrder(State.FAILED, State.QUEUED, State.QUEUED))
                .whenSeeing($.Delivery.release, _ -> {
                    isBack.set(true);
                    return new Release(null);
                })
                .after(seconds(1))
                .thenNothingFails()
                .then(world -> assertThat(states(world)).containsOnly(State.SENT));
    }

    @Test
    void aMailThatIsReleasedWhileItWaitsIsSentOnce() {
        mails(1).answering("email", "deliver", awayFor(3))
                .after(seconds(2))
                .when($.Delivery.release, new Release(null))
                .when($.Delivery.release, new Release(null))
                .afterCrashAtEveryStep()
                .after(hours(1))
                .thenNothingFails()
                .then(world -> {
                    assertThat(states(world)).containsExactly(State.SENT);
                    assertThat(world.calls())
                            .filteredOn(call -> call.operation().equals("deliver"))
                            .hasSize(4);
                });
    }

    @Test
    void theFirstMailThatIsTakenAfterAnOutageBringsTheOthers() {
        var isBack = new AtomicBoolean();
        mails(3).answeringEach("email", "deliver", (request, call) -> {
                    var isNew = request.get("to").asText().equals("new@example.com");
                    isBack.set(isNew || isBack.get() && call > 1);
                    return isNew ? Handed.sent().andBack() : isBack.get() ? Handed.sent() : AWAY;
                })
                .after(hours(20))
                .when($.Email.send, Mail.text("new@example.com", "Hello", "Text"))
                .after(seconds(1))
                .thenNothingFails()
                .then(world -> assertThat(states(world)).hasSize(4).containsOnly(State.SENT));
    }

    @Test
    void aPermanentRefusalEndsTheAttemptsAndQuotesTheServer() {
        mails(1).answering("email", "deliver", _ -> Handed.refused("550 5.1.1 no such mailbox"))
                .after(days(1))
                .then(world -> {
                    var mail = world.deliveries().getFirst();
                    assertThat(mail.state()).isEqualTo(State.FAILED);
                    assertThat(mail.attempts()).isEqualTo(1);
                    assertThat(mail.error()).isEqualTo("550 5.1.1 no such mailbox");
                });
    }

    @Test
    void heldMailsWaitUntilTheyAreReleased() {
        mails(2).answering("email", "compose", _ -> new Composed("Your invoice", "Text", null, State.HELD))
                .after(days(10))
                .then(world -> assertThat(states(world)).containsOnly(State.HELD))
                .when($.Delivery.release, new Release(null))
                .after(seconds(1))
                .then(world -> assertThat(states(world)).containsOnly(State.SENT));
    }

    @Test
    void eachOfAnAudienceGetsAnAddressToUnsubscribeAt() {
        rehearse(Newsletter.class)
                .given($.Buyer, new Buyer("ann@example.com", 0, 0, 0))
                .when($.Order.placed, new Order.Placed("o1", "ann", 1))
                .then(world -> assertThat(world.deliveries().getFirst().unsubscribe())
                        .isEqualTo("https://acme.example/stop/ann%40example.com?list=news"));
    }
}

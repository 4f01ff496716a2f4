package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.undo;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Email.Mail;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

/** A failed assertion says what went wrong in the story, and little else. */
class FailureMessagesTest {
    private static final Tally.Hit HIT = new Tally.Hit("t", "", 1);
    private static final CheckoutLink.Request ORDER = CheckoutLink.Request.forOrder("o", "ada", money("30"));

    static final class Troubled implements Business {
        final Rule call = on($.Tally.hit, _ -> step("crm", _ -> {}));
        final Rule regret = on($.Tally.regretted, _ -> {
            undo(() -> step("crm", _ -> {}));
            throw refuse("too late");
        });
        final Rule deny = on($.Tally.refused, _ -> {
            throw refuse("too dear");
        });
        final Rule write = on($.Tally.echoed, _ -> send(Mail.text("ada@example.com", "Hello", "How are you?")));
    }

    private static Rehearsal story() {
        return rehearse(Troubled.class).answeringEach("step", "crm", (_, _) -> {
            throw new IOException("the CRM is down");
        });
    }

    private static Throwable failureOf(Rehearsal story) {
        return catchThrowable(() ->
                story.then(world -> assertThat(world.list($.Slot).size()).isEqualTo(1)));
    }

    private static String hintsOf(Rehearsal story) {
        var failure = failureOf(story);
        assertThat(failure).isInstanceOf(AssertionFailedError.class);
        assertThat(failure.getSuppressed()).hasSize(1);
        return String.valueOf(failure.getSuppressed()[0].getMessage());
    }

    @Test
    void aFailureKeepsItsTypeAndListsTheRunsInTrouble() {
        var story = story().when($.Tally.refused, HIT)
                .when($.Tally.hit, HIT)
                .after(days(30))
                .when($.Tally.hit, new Tally.Hit("u", "", 1))
                .when($.Tally.regretted, new Tally.Hit("v", "", 1));

        assertThat(hintsOf(story))
                .containsSubsequence(
                        "Troubled.call about 't' has failed: KON-",
                        "the CRM is down",
                        "Troubled.call about 'u' is retried at 2",
                        "Troubled.regret about 'v' is stuck in an undo",
                        "the CRM is down",
                        "Troubled.deny about 't' was refused: KON-2500 too dear");
    }

    @Test
    void theListIsShortAndAbsentWhereNothingWentWrong() {
        var many = IntStream.range(0, 13)
                .mapToObj(i -> new Tally.Hit("t" + i, "", i))
                .toList();

        assertThat(hintsOf(story().whenAll($.Tally.refused, many)))
                .hasLineCount(12)
                .contains("and 3 more");
        assertThat(failureOf(story().when($.Tally.echoed, HIT))).hasNoSuppressedExceptions();
    }

    @Test
    void aFailureInAnotherOrderHasTheListOfItsOwnPlay() {
        var story = rehearse(Troubled.class)
                .when($.Tally.hit, HIT)
                .when($.Tally.refused, HIT)
                .inManyOrders(20);

        assertThatThrownBy(() -> story.then(world -> assertThat(world.now()).isEqualTo(Rehearsal.START)))
                .hasMessageContainingAll("the story fails if", "Troubled.deny about 't' was refused");
    }

    @Test
    void aPaymentThatDidNotHappenIsInTheTranscriptAndTheList() {
        var story = story().when($.CheckoutLink.request, ORDER)
                .whenPays("o", TestPaymentMethod.DECLINED_CARD)
                .after(days(60))
                .whenPays("o", TestPaymentMethod.CARD);

        assertThat(story.transcript().text())
                .containsSubsequence("UNPAID", "declined", "UNPAID", "its status is expired");
        assertThat(hintsOf(story)).containsSubsequence("link 'o'", "declined", "link 'o'", "its status is expired");
    }

    @Test
    void aCompletedBuiltInRunIsOneLineOfAFailureAndWholeInTheTranscript() {
        var story = story().when($.Tally.echoed, HIT);

        assertThatThrownBy(() -> story.thenFails("KON-2500"))
                .hasMessageContainingAll("step    Troubled.write", "completed BuiltIn.")
                .hasMessageNotContainingAny(
                        "step    BuiltIn.", "begin   BuiltIn.", "Delivery", "email.compose", "email.deliver");
        assertThat(story.transcript().text()).contains("step    BuiltIn.", "created Delivery");
    }

    @Test
    void aBuiltInRunThatHadAnErrorIsNotFolded() {
        var story = story().answeringEach("email", "deliver", (_, call) -> {
                    if (call == 1) {
                        throw new IOException("the mail server is down");
                    }
                    return Map.of("state", "sent");
                })
                .when($.Tally.echoed, HIT)
                .after(hours(1));

        assertThatThrownBy(() -> story.thenFails("KON-2500"))
                .hasMessageContainingAll("the mail server is down", "step    BuiltIn.");
    }
}

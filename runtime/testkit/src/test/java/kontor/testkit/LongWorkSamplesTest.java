package kontor.testkit;

import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.heartbeat;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.onFailure;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleepUntil;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.user;
import static kontor.testkit.Rehearsal.rehearse;
import static kontor.testkit.Samples.note;
import static kontor.testkit.Samples.noted;
import static kontor.testkit.Samples.open;
import static kontor.testkit.Samples.sample;
import static kontor.testkit.Samples.signal;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Question;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Task;
import kontor.sdk.words.Heartbeat;
import kontor.sdk.words.Schedule;
import kontor.testkit.words.$;
import kontor.testkit.words.Matter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Long steps, schedules from data, and reactions to failed runs. */
@Tag("slow")
class LongWorkSamplesTest {
    record Cursor(int line, String handled) {}

    static final class Imports implements Business {
        final Rule resuming = on(
                        $.Matter.opened,
                        _ -> note(step(
                                "import", heartbeat(seconds(30)).retry(Retry.times(2)), String.class, Imports::read)))
                .when(sample("heartbeatingactivity"));

        final Rule hanging = on($.Matter.opened, _ -> {
                    try {
                        step("hang", heartbeat(Duration.ofMillis(20)).retry(Retry.never()), (_, progress) -> {
                            progress.beat();
                            new CountDownLatch(1).await();
                        });
                    } catch (KontorException e) {
                        note(String.valueOf(e.getMessage()).contains("no heartbeat") ? "given up" : e.code());
                    }
                })
                .when(sample("autoheartbeat"));

        /** Loses its connection after every second line, more often than its retries allow. */
        private static String read(String key, Heartbeat.Progress progress) throws IOException, InterruptedException {
            var cursor = progress.last(Cursor.class).orElse(new Cursor(0, ""));
            for (int read = 0; cursor.line() < 7; read++) {
                if (read == 2) {
                    throw new IOException("the connection of " + key + " was lost");
                }
                cursor = new Cursor(cursor.line() + 1, cursor.handled() + cursor.line());
                progress.save(cursor);
            }
            return cursor.handled();
        }
    }

    @Test
    void aHeartbeatingActivityContinuesFromItsProgress() {
        open(Imports.class, "heartbeatingactivity").after(hours(1)).then(noted("0123456"));
    }

    @Test
    void autoHeartbeatGivesUpAStepThatHangs() {
        open(Imports.class, "autoheartbeat").then(noted("given up"));
    }

    static final class Reminders implements Business {
        final Rule create = on($.Matter.added, cron -> remind(new Matter.State(cron.id(), "", 0, cron.text())))
                .cancelOn($.Matter.added)
                .cancelOn($.Matter.cancelled);

        final Rule again = on($.Matter.resumed, Reminders::remind);

        private static void remind(Matter.State state) {
            var due = Schedule.of(state.text(), "Europe/Berlin").after(now());
            sleepUntil(due);
            note(due.toString());
            continueAs($.Matter.resumed, state);
        }
    }

    @Test
    void helloSchedulesAndCronFollowACustomersExpressionAcrossSummerTimeAndAChange() {
        rehearse(Reminders.class)
                .at(Instant.parse("2027-03-27T00:00:00Z"))
                .afterCrashAtEveryStep()
                .when($.Matter.added, signal("0 9 * * *"))
                .after(days(2))
                .when($.Matter.added, signal("30 12 * * *"))
                .after(days(1))
                .when($.Matter.cancelled, signal(""))
                .after(days(9))
                .then(noted("2027-03-27T08:00:00Z", "2027-03-28T07:00:00Z", "2027-03-29T10:30:00Z"));
    }

    @Test
    void aCustomersMistakeInAnExpressionIsARefusal() {
        for (var cron : List.of("every day", "0 0 30 2 *")) {
            rehearse(Reminders.class).when($.Matter.added, signal(cron)).thenFails("KON-2469");
        }
    }

    static final class Support implements Business {
        final Rule failing = on($.Matter.added, _ -> all(List.of(1, 2), atOnce(2), _ -> fail()))
                .retry(Retry.never());

        final Rule refusing = on($.Matter.rejected, _ -> {
            throw refuse("no");
        });

        final Rule escalate = onFailure(failed -> {
                    note(failed.rule() + " " + failed.subject() + " " + failed.code());
                    send($.Matter.added, signal("at once"));
                    if (user.decide(Question.approval("failure", "Try " + failed.id() + " again?"))
                            .outcome()
                            .equals("approved")) {
                        send($.Matter.added, signal("after a decision"));
                    }
                    fail();
                })
                .retry(Retry.never());

        private static void fail() {
            step("partner", _ -> {
                throw new IOException("it is down");
            });
        }
    }

    static final class OtherTeam implements Business {
        final Rule escalate = onFailure(_ -> note("not ours"));
    }

    @Test
    void aRuleOpensATaskForAFailedRunOfItsBusinessAndCausesNoLoop() {
        rehearse(Support.class, OtherTeam.class)
                .afterCrashAtEveryStep()
                .when($.Matter.rejected, signal(""))
                .when($.Matter.added, signal(""))
                .after(days(1))
                .then(noted("Support.failing m KON-2530"))
                .then(world -> assertThat(world.list($.Task)).hasSize(1));
    }

    @Test
    void aFailureAfterAWaitIsReportedAgain() {
        rehearse(Support.class)
                .when($.Matter.added, signal(""))
                .whenSeeing(
                        $.Task.complete,
                        world -> new Task.Complete(world.list($.Task).getFirst().id(), "approved", null))
                .then(noted("Support.failing m KON-2530", "Support.failing m KON-2530"));
    }
}

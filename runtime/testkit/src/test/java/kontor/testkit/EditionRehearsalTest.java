package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.every;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.messageTime;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.undo;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email;
import kontor.sdk.builtin.Payment;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Order;
import kontor.testkit.words.Slot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of the table of editions that no drawn program reaches, each in both editions. */
@Tag("slow")
class EditionRehearsalTest {
    private static final ScopedValue<Task> BODY = ScopedValue.newInstance();
    private static final Order.Placed ORDER = new Order.Placed("o", "ann", 1);

    static final class Desk implements Business {
        private final Task body = BODY.get();

        final Rule placed = on($.Order.placed, _ -> body.run()).retry(new Retry(2, hours(1), hours(1)));
        final Rule repeated = on($.Order.repeated, _ -> noteHour());
    }

    @KontorEdition(2)
    static final class NewDesk implements Business {
        private final Task body = BODY.get();

        final Rule placed = on($.Order.placed, _ -> body.run()).retry(new Retry(2, hours(1), hours(1)));
        final Rule repeated = on($.Order.repeated, _ -> noteHour());
    }

    private static void noteHour() {
        db.upsert(
                $.Slot,
                new Slot("later", Duration.between(Rehearsal.START, now()).toHours()));
    }

    private static Rehearsal story(boolean isNew, Task body) {
        return ScopedValue.where(BODY, body).call(() -> rehearse(isNew ? NewDesk.class : Desk.class));
    }

    private static void note(Object what) {
        db.create($.Mark, new Mark(newId(), String.valueOf(what), ""));
    }

    private static List<String> notes(Rehearsed world) {
        return world.list($.Mark).stream().map(Mark::what).toList();
    }

    private static Object failsOnce(JsonNode request, int call) throws IOException {
        if (call == 1) {
            throw new IOException("503 for " + request);
        }
        return "ok";
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inEditionTwoARetryHoldsUpItsSubjectAndThenBothRunsSeeThePresent(boolean isNew) {
        story(isNew, () -> {
                    step("call", _ -> {});
                    note(Duration.between(messageTime(), now()).toHours());
                })
                .answeringEach("step", "call", EditionRehearsalTest::failsOnce)
                .when($.Order.placed, ORDER)
                .when($.Order.repeated, ORDER)
                .then(world -> assertThat(world.find($.Slot, "later").isEmpty()).isEqualTo(isNew))
                .after(hours(1))
                .then(world -> {
                    assertThat(notes(world)).containsExactly(isNew ? "1" : "0");
                    assertThat(world.entity($.Slot, "later").number()).isEqualTo(isNew ? 1 : 0);
                });
    }

    @Test
    void aRunThatLacksItsEntityLetsTheMessagePassThatCreatesIt() {
        story(true, () -> note(db.get($.Slot, "later").number()))
                .when($.Order.placed, ORDER)
                .when($.Order.repeated, ORDER)
                .afterCrashAtEveryStep()
                .after(hours(1))
                .then(world -> assertThat(notes(world)).containsExactly("0"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inEditionTwoAnEachThrowsAfterItsLastRowAndKeepsTheOthers(boolean isNew) {
        story(isNew, () -> {
                    each($.Slot, slot -> {
                        if (slot.number() == 0) {
                            throw refuse("no account");
                        }
                        note("paid " + slot.id());
                        undo(() -> note("refunded"));
                    });
                    note("closed");
                })
                .given($.Slot, new Slot("a", 0))
                .given($.Slot, new Slot("b", 1))
                .when($.Order.placed, ORDER)
                .after(minutes(1))
                .thenFails("KON-5150")
                .then(world -> assertThat(notes(world))
                        .containsExactlyInAnyOrderElementsOf(isNew ? List.of("paid b") : List.of("paid b", "closed")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompensationHasBranchesAndRowsWhereverTheNodeDies(boolean isNew) {
        story(isNew, () -> {
                    undo(() -> note(
                            "last at " + Duration.between(messageTime(), now()).toMinutes()));
                    undo(() -> {
                        all(List.of(1, 2), atOnce(2), n -> sleep(minutes(n)));
                        each($.Slot, slot -> note(slot.id()));
                    });
                    throw refuse("no");
                })
                .given($.Slot, new Slot("a", 0))
                .when($.Order.placed, ORDER)
                .afterCrashAtEveryStep()
                .after(minutes(3))
                .then(world -> assertThat(notes(world)).containsExactlyInAnyOrder("a", "last at 2"));
    }

    @Test
    void theTimeLimitOfACompensationsBranchesOutlastsTheStopOfItsRun() {
        story(
                        true,
                        () -> all(List.of(1), atOnce(1).timeout(hours(1)).partial(), _ -> {
                            undo(() -> {
                                all(
                                        List.of(1),
                                        atOnce(1).timeout(hours(5)).partial(),
                                        _ -> next($.Bell.rung, about("never")));
                                note(Duration.between(messageTime(), now()).toHours());
                            });
                            throw refuse("no");
                        }))
                .when($.Order.placed, ORDER)
                .afterCrashAtEveryStep()
                .after(hours(6))
                .then(world -> assertThat(notes(world)).containsExactly("5"));
    }

    @Test
    void theThousandthEventCostsOneStep() {
        var story = story(false, () -> {
                    for (int i = 0; i < 1_000; i++) {
                        next($.Bell.rung, about("b"));
                    }
                    note("done");
                })
                .when($.Order.placed, ORDER);
        IntStream.range(0, 1_000)
                .forEach(i -> story.when($.Bell.rung, new Bell("b", i, true)).after(minutes(i % 2)));

        story.then(world -> assertThat(
                        world.history($.Mark, world.list($.Mark).getFirst().id())
                                .getFirst()
                                .key()
                                .step())
                .isEqualTo(1_000));
    }

    static final class Reminders implements Business {
        final Rule daily = every(
                "0 0 * * *",
                () -> each($.Slot, _ -> {
                    note(now());
                    sleep(days(3));
                }));

        Reminders() {
            AllGuarantees.offerTo(daily);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inEditionTwoTheNextTickStartsWhileRowsSleep(boolean isNew) {
        var midnight = Rehearsal.START.truncatedTo(ChronoUnit.DAYS);
        var ticks = IntStream.rangeClosed(1, isNew ? 3 : 1)
                .mapToObj(day -> midnight.plus(days(day)).toString())
                .toList();

        AllGuarantees.load(isNew, () -> rehearse(Reminders.class))
                .given($.Slot, new Slot("a", 0))
                .afterCrashAtEveryStep()
                .after(days(3))
                .then(world -> assertThat(notes(world)).containsExactlyInAnyOrderElementsOf(ticks));
    }

    private static Rehearsal mailing(boolean isNew, String template, Map<String, Object> data) {
        return story(
                        isNew,
                        () -> send(
                                kontor.sdk.builtin.$.Email.send,
                                Email.Mail.to("ann@example.com", template).with("name", data)))
                .when($.Order.placed, ORDER);
    }

    @Test
    void inEditionTwoAnEmailHasItsRealTextOrFailsTheStory() {
        mailing(true, "greeting", Map.of("first", "Ann"))
                .then(world -> assertThat(world.deliveries().getFirst().body()).isEqualTo("Hello Ann\n"));

        assertThatThrownBy(
                        () -> mailing(true, "greeting", Map.of("last", "Lee")).thenNothingUpdates($.Slot))
                .hasMessageContaining("KON-4102");
        assertThatThrownBy(() -> mailing(true, "greeting-ja", Map.of()).thenNothingUpdates($.Slot))
                .hasMessageContaining("KON-4101");
        mailing(false, "greeting-ja", Map.of()).thenNothingFails();
    }

    private static Payment payment(String id, String account, @Nullable String currency) {
        return new Payment(
                id,
                account,
                null,
                id,
                money("10"),
                Payment.Status.SUCCEEDED,
                "pi_" + id,
                null,
                currency == null ? null : Currency.getInstance(currency));
    }

    private static Rehearsal summing(Task body) {
        var payments = kontor.sdk.builtin.$.Payment;
        return story(false, body)
                .given(payments, payment("a", "ann", null))
                .given(payments, payment("b", "ann", "EUR"))
                .given(payments, payment("c", "ken", "JPY"))
                .when($.Order.placed, ORDER);
    }

    @Test
    void amountsAreAddedOnlyWithinOneCurrency() {
        var payments = kontor.sdk.builtin.$.Payment;

        summing(() -> db.sum(payments.amount, where())).thenFails("KON-2305");
        summing(() -> db.sumBy(payments.amount, payments.status, where())).thenFails("KON-2305");
        summing(() -> {
                    note(db.sum(payments.amount, where(payments.account.is("ann")))
                            .intValue());
                    note(db.sumBy(payments.amount, payments.account, where())
                            .get("ken")
                            .intValue());
                })
                .then(world -> assertThat(notes(world)).containsExactlyInAnyOrder("20", "10"));
    }

    @KontorEdition(3)
    public static final class Future implements Business {}

    @Test
    void anUnknownEditionIsRefused() {
        assertThatThrownBy(() -> rehearse(Future.class)).hasFieldOrPropertyWithValue("code", "KON-1190");
    }
}

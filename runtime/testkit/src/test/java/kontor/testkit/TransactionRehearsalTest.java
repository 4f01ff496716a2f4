package kontor.testkit;

import static kontor.sdk.Do.all;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Db;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.spi.Code;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Purse;
import kontor.testkit.words.Purse.Request;
import kontor.testkit.words.Slot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an author sees of {@code db.atomically} and {@code db.tryUpdate}. */
class TransactionRehearsalTest {
    static final class Teller implements Business {
        final Rule paid = on($.Purse.paid, request -> {
            var committed = db.atomically(tx -> {
                tx.create($.Slot, new Slot("receipt " + request.number(), request.number()));
                move(tx, request.purses().getFirst(), request.purses().getLast(), request.cents());
            });
            mark("left " + committed.get($.Purse, request.purses().getFirst()).cents());
        });

        final Rule receipted =
                on($.Slot.created, _ -> mark("b has " + db.get($.Purse, "b").cents()));

        final Rule regretted = on($.Purse.regretted, request -> {
            db.atomically(tx -> move(tx, "a", "b", request.cents()));
            undo(() -> db.atomically(tx -> move(tx, "b", "a", request.cents())));
            throw refuse("regretted");
        });

        final Rule forked = on(
                $.Purse.forked,
                request -> all(
                        request.purses(),
                        Long.class,
                        to -> db.atomically(tx -> move(tx, "a", to, request.cents()))
                                .version($.Purse, to)));

        final Rule claimed = on(
                $.Purse.drained,
                request -> mark(db.tryUpdate(
                                $.Purse,
                                request.purses().getFirst(),
                                where($.Purse.tag.missing()),
                                $.Purse.tag.to("of " + request.number()))
                        .map(purse -> "won")
                        .orElse("lost")));

        final Rule tagged = on(
                $.Purse.tagged,
                request -> db.atomically(tx -> {
                    request.purses().forEach(id -> tx.update($.Purse, id, $.Purse.tag.to("red")));
                    tx.update($.Purse, "z", $.Purse.cents.minus(request.cents()));
                }));

        final Rule doubled = on($.Purse.levelled, request -> {
            var read = db.atomically(tx -> tx.require($.Purse, "a"));
            if (request.cents() > 0 && db.tryCreate($.Slot, new Slot("meddled", 0))) {
                db.update($.Purse, "a", $.Purse.cents.plus(request.cents()));
            }
            db.atomically(tx -> {
                tx.require($.Purse, "a", where($.Purse.version.is(read.version($.Purse, "a"))));
                tx.update($.Purse, "a", $.Purse.cents.to(read.get($.Purse, "a").cents() * 2));
            });
        });

        final Rule rebuilt = on(
                $.Purse.filled,
                _ -> db.atomically(tx -> {
                    tx.delete($.Purse, "a");
                    tx.create($.Purse, purse("c", 1));
                    tx.update($.Purse, "c", $.Purse.cents.plus(2L));
                    tx.require($.Purse, "c", where($.Purse.cents.is(3L)));
                    tx.upsert($.Purse, "d", $.Purse.cents.plus(4L));
                    tx.upsert($.Purse, purse("b", 5));
                }));

        final Rule left = on($.Guest.leaves, stay -> db.forget($.Guest, stay.guest()));

        final Rule returned = on(
                $.Guest.returns,
                stay -> db.atomically(tx -> {
                    tx.update($.Purse, "a", $.Purse.cents.minus(1L));
                    tx.update($.Guest, stay.guest(), $.Guest.name.to("Ada"));
                }));
    }

    static final class Careful implements Business {
        final Rule asked = on($.Purse.marked, request -> {
            var read = db.versioned($.Purse, "a");
            db.update($.Purse, "b", $.Purse.tag.to("red"));
            db.delete($.Purse, "z");
            try {
                db.atomically(tx -> {
                    tx.require($.Purse, "a", where($.Purse.version.is(read.version())));
                    tx.require($.Purse, "b");
                    tx.upsert($.Slot, new Slot("a", 1));
                    switch (request.purses().getFirst()) {
                        case "CONDITION_NOT_MET" -> tx.require($.Purse, "b", where($.Purse.version.is(read.version())));
                        case "CONSTRAINT_VIOLATED" ->
                            tx.update(
                                    $.Purse,
                                    "a",
                                    $.Purse.cents.minus(read.entity().cents() + 1));
                        case "ID_TAKEN" -> tx.create($.Purse, purse("b", 1));
                        case "VALUE_TAKEN" -> tx.update($.Purse, "a", $.Purse.tag.to("red"));
                        default -> tx.require($.Purse, request.purses().getLast());
                    }
                });
            } catch (Db.TransactionRefusedException refused) {
                sleep(Duration.ofHours(1));
                mark(refused.reason() + " " + refused.noun() + " " + refused.id());
            }
        });
    }

    static final class Optimistic implements Business {
        final Rule doubled = on($.Purse.forked, request -> all(request.purses(), Long.class, _ -> doubleBalance()));

        private static long doubleBalance() {
            while (true) {
                var read = db.versioned($.Purse, "a");
                sleep(Duration.ofMinutes(1));
                try {
                    db.atomically(tx -> {
                        tx.require($.Purse, "a", where($.Purse.version.is(read.version())));
                        tx.update(
                                $.Purse, "a", $.Purse.cents.to(2 * read.entity().cents()));
                    });
                    return read.version();
                } catch (Db.TransactionRefusedException refused) {
                    mark(refused.reason().name());
                }
            }
        }
    }

    static final class Mistaken implements Business {
        final Rule mistaken = on($.Purse.marked, request -> {
            var kept = new AtomicReference<Db.Transaction>();
            var mistake = request.purses().getFirst();
            if (mistake.equals("late")) {
                db.atomically(kept::set);
                kept.get().delete($.Purse, "a");
            }
            if (mistake.equals("unnamed")) {
                db.atomically(tx -> tx.require($.Purse, "a")).get($.Purse, "b");
            }
            db.atomically(tx -> {
                tx.update($.Purse, "a", $.Purse.cents.plus(1L));
                make(mistake, tx);
            });
        });

        private static void make(String mistake, Db.Transaction tx) {
            switch (mistake) {
                case "read" -> db.get($.Purse, "a");
                case "send" -> send($.Purse.audited, new Request(0, List.of(), 0));
                case "nested" -> db.atomically(_ -> {});
                case "delete" -> tx.delete($.Purse, "a");
                case "create" -> tx.create($.Purse, purse("a", 1));
                case "set" -> tx.update($.Purse, "a", $.Purse.cents.to(7L));
                case "nobody" -> tx.require($.Purse, null);
                case "gone" -> {
                    tx.delete($.Purse, "b");
                    tx.require($.Purse, "b");
                }
                case "reset" -> {
                    tx.update($.Purse, "b", $.Purse.cents.to(7L));
                    tx.update($.Purse, "b", $.Purse.cents.to(7L));
                    tx.update($.Purse, "b", $.Purse.cents.plus(1L));
                    tx.require($.Purse, "b");
                    tx.update($.Purse, "b", $.Purse.cents.to(7L));
                }
                case "large" ->
                    IntStream.range(0, 7).forEach(i -> tx.create($.Mark, new Mark(newId(), "x".repeat(240_000), "")));
                case "secret" -> tx.require($.Purse, "b", where($.Purse.cents.is(4711L)));
                case "caught" -> {
                    try {
                        tx.delete($.Purse, "a");
                    } catch (KontorException e) {
                        tx.require($.Purse, "b");
                    }
                }
                default ->
                    IntStream.range(0, Integer.parseInt(mistake)).forEach(i -> tx.create($.Slot, new Slot(newId(), i)));
            }
        }
    }

    private static void move(Db.Transaction tx, String from, String to, long cents) {
        tx.update($.Purse, from, $.Purse.cents.minus(cents));
        tx.update($.Purse, to, $.Purse.cents.plus(cents));
    }

    private static void mark(String what) {
        db.create($.Mark, new Mark(newId(), what, ""));
    }

    private static Purse purse(String id, long cents) {
        return new Purse(id, cents, List.of(), null);
    }

    private static Request request(long cents, String... purses) {
        return new Request(1, List.of(purses), cents);
    }

    private static Rehearsal bank(Class<? extends Business> business) {
        return rehearse(business)
                .given($.Purse, purse("a", 100))
                .given($.Purse, purse("b", 0))
                .given($.Purse, purse("z", 0));
    }

    private static List<Long> balances(Rehearsed world) {
        return world.list($.Purse).stream().map(Purse::cents).toList();
    }

    private static List<String> marks(Rehearsed world) {
        return world.list($.Mark).stream().map(Mark::what).toList();
    }

    private static void isRefused(Rehearsed world, String rule, String... words) {
        assertThat(world.runs(rule).getLast().state()).isEqualTo(RunState.REFUSED);
        assertThat(world.runs(rule).getLast().error()).asString().contains(words);
    }

    @Test
    void aTransferHappensOnceAndItsTriggerSeesAllOfItWhereverTheNodeDies() {
        bank(Teller.class)
                .when($.Purse.paid, request(30, "a", "b"))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(balances(world)).containsExactly(70L, 30L, 0L);
                    assertThat(marks(world)).containsExactlyInAnyOrder("left 70", "b has 30");
                });
    }

    @ParameterizedTest
    @CsvSource({"101, b, KON-2422, Purse 'a'", "1, typo, KON-2417, Purse 'typo'"})
    void aRefusedTransactionLeavesNothingAndNamesTheEntity(long cents, String to, String code, String entity) {
        bank(Teller.class)
                .when($.Purse.paid, request(cents, "a", to))
                .afterCrashAtEveryStep()
                .then(world -> {
                    isRefused(world, "paid", code, entity);
                    assertThat(world.history($.Purse, "a")).hasSize(1);
                    assertThat(world.history($.Purse, "b")).hasSize(1);
                    assertThat(world.history($.Slot, "receipt 1")).isEmpty();
                    assertThat(world.runs("receipted")).isEmpty();
                });
    }

    @Test
    void aTransferToItsOwnSourceWritesNoVersion() {
        bank(Teller.class).when($.Purse.paid, request(30, "a", "a")).then(world -> {
            assertThat(marks(world)).contains("left 100");
            assertThat(world.history($.Purse, "a")).hasSize(1);
        });
    }

    @Test
    void crossingTransfersWaitForEachOtherAndNoneIsRefused() {
        var transfers = LongStream.range(0, 40)
                .mapToObj(number ->
                        new Request(number, number % 2 == 0 ? List.of("a", "c") : List.of("c", "a"), 1 + number % 2))
                .toList();
        bank(Teller.class)
                .given($.Purse, purse("c", 100))
                .whenAll($.Purse.paid, transfers)
                .then(world -> {
                    assertThat(world.runs("paid"))
                            .hasSize(40)
                            .allMatch(run -> run.state() == RunState.COMPLETED && run.attempts() == 1);
                    assertThat(balances(world)).containsExactly(120L, 0L, 80L, 0L);
                });
    }

    @Test
    void aTransactionIsUndoneByAnother() {
        bank(Teller.class)
                .when($.Purse.regretted, request(30))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(balances(world)).containsExactly(100L, 0L, 0L);
                    assertThat(world.history($.Purse, "b")).hasSize(3);
                });
    }

    @Test
    void branchesTakeTurnsAtTheEntityThatTheyShare() {
        bank(Teller.class)
                .when($.Purse.forked, request(30, "b", "z"))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(balances(world)).containsExactly(40L, 30L, 30L));
    }

    @Test
    void thePartsForOneEntityBuildOnEachOtherAndBecomeOneEvent() {
        bank(Teller.class)
                .when($.Purse.filled, request(0))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(world.list($.Purse))
                            .containsExactly(purse("b", 5), purse("c", 3), purse("d", 4), purse("z", 0));
                    assertThat(world.history($.Purse, "c")).hasSize(1);
                });
    }

    @Test
    void aVersionThatWasReadIsRequiredToBeUnchanged() {
        bank(Teller.class)
                .when($.Purse.levelled, request(0))
                .when($.Purse.levelled, request(1))
                .then(world -> {
                    isRefused(world, "doubled", "KON-2416", "Purse 'a'", "version");
                    assertThat(world.entity($.Purse, "a").cents()).isEqualTo(201);
                });
    }

    static final class Picky implements Business {
        final Rule picky = on($.Purse.audited, _ -> {
            if (db.atomically(tx -> tx.require($.Purse, "a")).get($.Purse, "a").cents() < 2) {
                throw refuse("too little");
            }
        });

        final Rule filled = on($.Purse.filled, _ -> db.upsert($.Purse, "a", $.Purse.cents.plus(1L)));
    }

    @Test
    void aManualRetryRepeatsAConsistentRead() {
        FlowStage.withoutCrash(Picky.class, stage -> {
            stage.send("first", $.Purse.filled, request(0));
            stage.send("audit", $.Purse.audited, request(0));
            stage.send("second", $.Purse.filled, request(0));
            assertThat(stage.states("audit")).containsExactly(RunState.REFUSED);

            stage.operate("audit", Operation.RETRY);

            assertThat(stage.states("audit")).containsExactly(RunState.COMPLETED);
        });
    }

    @Test
    void aUniqueValueOfARefusedTransactionIsFreeForItsRival() {
        bank(Teller.class)
                .whenAll($.Purse.tagged, List.of(request(1, "a"), request(0, "b")))
                .then(world -> {
                    assertThat(world.entity($.Purse, "a").tag()).isNull();
                    assertThat(world.entity($.Purse, "b").tag()).isEqualTo("red");
                });
    }

    @Test
    void twoEntitiesOfOneTransactionCannotShareAUniqueValue() {
        bank(Teller.class).when($.Purse.tagged, request(0, "a", "b")).then(world -> {
            isRefused(world, "tagged", "KON-2411", "is taken by");
            assertThat(world.list($.Purse)).allMatch(purse -> purse.tag() == null);
        });
    }

    @Test
    void aTransactionThatWouldBringBackAnErasedPersonChangesNothing() {
        bank(Teller.class)
                .given($.Guest, new Guest("g", "Ada", 1))
                .when($.Guest.leaves, new Guest.Stay("g"))
                .when($.Guest.returns, new Guest.Stay("g"))
                .then(world -> {
                    assertThat(world.runs("returned").getLast().error().code()).isEqualTo(Code.WRITE_OF_FORGOTTEN.id());
                    assertThat(balances(world)).containsExactly(100L, 0L, 0L);
                });
    }

    @Test
    void ofManyConditionalWritesAtOnceOnlyOneWins() {
        var rivals = LongStream.range(0, 32)
                .mapToObj(number -> new Request(number, List.of("a"), 0))
                .toList();
        bank(Teller.class).whenAll($.Purse.drained, rivals).then(world -> {
            assertThat(marks(world)).hasSize(32).containsOnlyOnce("won");
            assertThat(world.history($.Purse, "a")).hasSize(2);
        });
    }

    @Test
    void aConditionalWriteKnowsAfterACrashThatItHasWonAndFindsNoMissingEntity() {
        bank(Teller.class)
                .when($.Purse.drained, request(0, "a"))
                .when($.Purse.drained, request(0, "typo"))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(marks(world)).containsExactlyInAnyOrder("won", "lost"));
    }

    @ParameterizedTest
    @CsvSource({
        "read, KON-2542, get Purse",
        "send, KON-2542, send Purse.audited",
        "nested, KON-2542, atomically",
        "delete, KON-2541, tx.delete follows tx.update",
        "create, KON-2541, tx.create follows tx.update",
        "set, KON-2541, field 'cents'",
        "gone, KON-2541, tx.require follows tx.delete",
        "reset, KON-2541, Purse 'b': its field 'cents'",
        "large, KON-5105, the transaction changed nothing",
        "caught, KON-2541, Purse 'a'",
        "500, KON-2540, more than 500 entities",
        "late, KON-2543, after the lambda",
        "unnamed, KON-2544, Purse 'b'"
    })
    void aMistakeIsNamedBeforeAnyEffect(String mistake, String code, String words) {
        bank(Mistaken.class)
                .when($.Purse.marked, request(0, mistake))
                .thenFails(code)
                .then(world -> {
                    assertThat(world.runs("mistaken").getFirst().error().detail())
                            .contains(words);
                    assertThat(world.history($.Purse, "a")).hasSize(1);
                    assertThat(world.list($.Slot)).isEmpty();
                });
    }

    @Test
    void aConditionThatIsNotMetIsNamedByItsFieldsAndNotByItsValues() {
        bank(Mistaken.class)
                .when($.Purse.marked, request(0, "secret"))
                .thenFails("KON-2416")
                .then(world -> assertThat(
                                world.runs("mistaken").getFirst().error().detail())
                        .endsWith("Purse 'b' does not meet the condition on cents"));
    }

    @Test
    void aNullIdIsNamedAsSuch() {
        bank(Mistaken.class)
                .when($.Purse.marked, request(0, "nobody"))
                .after(Duration.ofDays(7))
                .thenFails("KON-1425")
                .then(world -> assertThat(
                                world.runs("mistaken").getFirst().error().detail())
                        .contains("the id is null"));
    }

    @Test
    void aTransactionTakesAsManyEntitiesAsItsLimit() {
        bank(Mistaken.class)
                .when($.Purse.marked, request(0, "499"))
                .then(world -> assertThat(world.list($.Slot)).hasSize(499));
    }

    @ParameterizedTest
    @CsvSource({
        "CONDITION_NOT_MET, b",
        "CONSTRAINT_VIOLATED, a",
        "ID_TAKEN, b",
        "VALUE_TAKEN, a",
        "DELETED, z",
        "MISSING, a's"
    })
    void aRefusalHasItsEntityAndReasonAsFieldsAlsoInAReplay(String reason, String id) {
        bank(Careful.class)
                .when($.Purse.marked, request(0, reason, id))
                .after(Duration.ofHours(2))
                .then(world -> assertThat(marks(world)).containsExactly(reason + " Purse " + id));
    }

    @Test
    void runsThatHaveReadTheSameVersionLoseNoUpdateIfTheyReadAgain() {
        bank(Optimistic.class)
                .when($.Purse.forked, request(0, "1", "2", "3", "4"))
                .after(Duration.ofHours(1))
                .then(world -> {
                    assertThat(balances(world)).containsExactly(1_600L, 0L, 0L);
                    assertThat(marks(world)).containsOnly("CONDITION_NOT_MET");
                });
    }
}

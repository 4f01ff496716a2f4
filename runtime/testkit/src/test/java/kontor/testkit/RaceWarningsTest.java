package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.every;
import static kontor.sdk.Do.first;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.undo;
import static kontor.sdk.Do.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kontor.kernel.lint.BusinessCode;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.Rule.Guarantee;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Slot;
import org.junit.jupiter.api.Test;

/** The warnings about rules whose result depends on a guarantee of edition 2. */
class RaceWarningsTest {
    private static final String DAILY = "0 0 * * *";

    static final class Books implements Business {
        final Rule readThenSet = every(DAILY, () -> {
            var slot = db.get($.Slot, "a");
            db.update($.Slot, slot.id(), $.Slot.number.to(slot.number() > 5 ? slot.number() - 5 : 0));
        });
        final Rule wholeRecord = every(DAILY, () -> db.find($.Slot, "a").ifPresent(Books::increment));
        final Rule rows = every(DAILY, () -> each($.Slot, Books::increment));
        final Rule beforeTransaction = every(DAILY, () -> {
            long number = db.get($.Slot, "a").number();
            db.atomically(tx -> tx.update($.Slot, "a", $.Slot.number.to(number + 1)));
        });
        final Rule afterEffect = every(DAILY, () -> {
            var slot = db.get($.Slot, "a");
            db.delete($.Mark, "m");
            increment(slot);
        });
        final Rule fromMessage = on($.Slot.created, Books::increment);
        final Rule loop = every(DAILY, () -> {
            for (var slot : db.list($.Slot)) {
                increment(slot);
            }
        });
        final Rule otherCondition = every(
                DAILY,
                () -> db.tryUpdate(
                        $.Order,
                        "o",
                        where($.Order.buyer.is("ann")),
                        $.Order.amount.to(db.get($.Order, "o").amount() + 1)));
        final Rule sleeping = every(DAILY, () -> each($.Slot, _ -> sleep(days(3))));
        final Rule closing = every(DAILY, () -> {
            each($.Slot, slot -> db.delete($.Slot, slot.id()));
            db.delete($.Mark, "month");
        });
        final Rule retried = on($.Order.placed, order -> {
            step("verify", _ -> {});
            db.update($.Order, order.id(), $.Order.buyer.to(order.buyer()));
        });
        final Rule racing = on($.Bell.rung, _ -> {
            first(List.of("a", "b"), String.class, atOnce(2).keepCompleted(), id -> {
                undo(() -> db.delete($.Slot, id));
                return next($.Order.repeated, about(id)).id();
            });
            db.delete($.Mark, "m");
        });
        final Rule counting = on(
                $.Tally.gathered,
                hit -> all(List.of(1, 2, 3), Integer.class, number -> {
                    next($.Order.repeated, about(hit.tally()), days(3));
                    return number;
                }));
        final Rule pause =
                on($.Tally.dozed, hit -> db.update($.Order, hit.tally(), $.Order.state.to(Order.State.LATE)));
        final Rule resume = on(
                $.Tally.toggled,
                hit -> db.tryUpdate($.Order, hit.tally(), where(), $.Order.state.to(Order.State.OPEN)));

        Books() {
            AllGuarantees.offerTo(
                    readThenSet,
                    wholeRecord,
                    rows,
                    beforeTransaction,
                    afterEffect,
                    fromMessage,
                    loop,
                    otherCondition,
                    sleeping,
                    closing,
                    retried,
                    racing,
                    counting,
                    pause,
                    resume);
        }

        private static void increment(Slot slot) {
            db.upsert($.Slot, new Slot(slot.id(), slot.number() + 1));
        }
    }

    public static final class Careful implements Business {
        private record Label(String text) {}

        final Rule ownEvents = on($.Tally.gathered, _ -> {
            all(List.of("a", "b"), atOnce(2), id -> next($.Order.repeated, about(id)));
            all(List.of("a", "b"), atOnce(2), _ -> next($.Order.repeated, about(newId())));
        });
        final Rule printing = every(DAILY, () -> db.delete($.Mark, new Label("m").toString()));
        final Rule collecting = every(DAILY, () -> {
            Consumer<Runnable> starter = Runnable::run;
            Consumer<Runnable> other = Careful::start;
            Runnable job = () -> db.delete($.Mark, "m");
            Runnable last = () -> db.delete($.Mark, "n");
            starter.accept(job);
            other.accept(last);
        });

        private static void start(Runnable job) {
            job.run();
        }

        final Rule adding = every(
                DAILY,
                () -> db.update(
                        $.Slot, "a", $.Slot.number.plus(db.get($.Slot, "a").number())));
        final Rule modifying = every(DAILY, () -> db.modify($.Slot, "a", slot -> new Slot("a", slot.number() + 1)));
        final Rule transacting = every(
                DAILY,
                () -> db.atomically(tx -> tx.update(
                        $.Slot, "a", $.Slot.number.to(tx.get($.Slot, "a").number() + 1))));
        final Rule otherField = every(
                DAILY,
                () -> db.update(
                        $.Order, "o", $.Order.note.to(db.get($.Order, "o").buyer())));
        final Rule otherWay = every(DAILY, () -> {
            if (now().getEpochSecond() % 2 == 0) {
                db.delete($.Mark, "m" + db.get($.Slot, "a").number());
                return;
            }
            db.update($.Slot, "a", $.Slot.number.to(0L));
        });
        final Rule readInLoop = every(DAILY, () -> List.of("a", "b").forEach(id -> Books.increment(db.get($.Slot, id))))
                .with(Guarantee.NO_LOST_UPDATES);
        final Rule condition = every(DAILY, () -> {
            long amount = db.get($.Order, "o").amount();
            db.tryUpdate($.Order, "o", where($.Order.amount.is(amount)), $.Order.amount.to(amount + 1));
        });
        final Rule overlapping = every(DAILY, () -> sleep(days(3))).overlap();
        final Rule declining = every(DAILY, () -> sleep(days(3))).without(Guarantee.TICKS_WHILE_WAITING);
        final Rule choosing =
                every(DAILY, () -> Books.increment(db.get($.Slot, "a"))).with(Guarantee.NO_LOST_UPDATES);
        final Rule constant = on($.Order.placed, order -> {
            step("charge", _ -> {});
            db.update($.Order, order.id(), $.Order.state.to(Order.State.PAID));
        });
        final Rule ordered = on($.Order.repeated, order -> {
                    step("verify", _ -> {});
                    db.update($.Order, order.id(), $.Order.buyer.to(order.buyer()));
                })
                .inOrder();
        final Rule branches = on($.Bell.rung, _ -> all(List.of("a"), atOnce(1), id -> db.delete($.Slot, id)));
    }

    private static BusinessCode books(boolean isNew) {
        return AllGuarantees.load(isNew, () -> RehearsalModel.code(List.of(Books.class)));
    }

    private static List<String> warnings(BusinessCode code) {
        return code.warnings().stream()
                .map(warning -> warning.replaceAll("^(\\S+) (?:rule|the rules) (\\S+(?: \\w+\\.\\w+)?) .*", "$1 $2")
                        .replaceAll("\\w+\\.", ""))
                .toList();
    }

    @Test
    void editionOneGetsAWarningForEachRace() {
        assertThat(warnings(books(false)))
                .containsExactlyInAnyOrder(
                        "KON-1752 readThenSet",
                        "KON-1752 wholeRecord",
                        "KON-1752 rows",
                        "KON-1752 beforeTransaction",
                        "KON-1753 afterEffect",
                        "KON-1753 fromMessage",
                        "KON-1753 loop",
                        "KON-1752 otherCondition",
                        "KON-1756 sleeping",
                        "KON-1182 closing",
                        "KON-1754 retried",
                        "KON-1181 racing",
                        "KON-1183 racing",
                        "KON-1184 counting",
                        "KON-1755 pause, resume");
    }

    @Test
    void editionTwoIsOnlyWarnedOfWhatItCannotMend() {
        assertThat(warnings(books(true)))
                .containsExactlyInAnyOrder(
                        "KON-1753 afterEffect", "KON-1753 fromMessage", "KON-1753 loop", "KON-1184 counting");
    }

    @Test
    void rulesThatHaveNoRaceOrHaveChosenGetNone() {
        assertThat(warnings(RehearsalModel.code(List.of(Careful.class)))).isEmpty();
    }

    @Test
    void theChangesOfEditionTwoAreListedForEachRuleThatLacksThem() {
        var changes = books(false).changesInNextEdition();

        assertThat(changes.get("Books.rows")).containsOnlyKeys(Guarantee.NO_LOST_UPDATES, Guarantee.EACH_THROWS);
        assertThat(changes.get("Books.afterEffect").get(Guarantee.NO_LOST_UPDATES))
                .contains("Slot.number", "RaceWarningsTest.java:", "refused");
        assertThat(changes.get("Books.pause")).containsOnlyKeys(Guarantee.SUBJECT_ORDER);
        assertThat(books(true).changesInNextEdition().values()).allMatch(Map::isEmpty);
    }
}

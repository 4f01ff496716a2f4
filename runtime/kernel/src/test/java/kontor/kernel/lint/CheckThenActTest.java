package kontor.kernel.lint;

import static kontor.sdk.Do.*;
import static kontor.sdk.Do.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.words.$;
import kontor.kernel.words.Item;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** Loading a business warns of a rule that reads, calls outside and then writes, unless it keeps its turn. */
class CheckThenActTest {
    static void ask() {
        api.fetch("https://insurer.example/");
    }

    static void book(Item.Seen seen) {
        if (db.find($.Item, seen.item()).isEmpty()) {
            ask();
            db.upsert($.Item, seen.item(), $.Item.stock.plus(1));
        }
    }

    static void bookLater(Item.Seen seen) {
        db.get($.Item, seen.item());
        sleep(days(1));
        List.of(1, 2).forEach(_ -> ask());
        db.delete($.Item, seen.item());
    }

    static final class Clinic implements Business {
        final Rule careless = on($.Item.seen, CheckThenActTest::book);
        final Rule exclusive = on($.Item.seen, CheckThenActTest::bookLater).exclusive();
        final Rule inOrder = on($.Item.seen, CheckThenActTest::book).inOrder();
        final Rule inOrderAsleep = on($.Item.seen, CheckThenActTest::bookLater).inOrder();
        final Rule parallel = on($.Item.seen, CheckThenActTest::book).parallel();
        final Rule callsFirst = on($.Item.seen, seen -> {
            ask();
            db.get($.Item, seen.item());
            api.slack.send("stock", "a message cannot fail the run");
            db.delete($.Item, seen.item());
        });
        final Rule ownCode = on($.Item.seen, seen -> {
            db.get($.Item, seen.item());
            step("ask", _ -> {});
            db.delete($.Item, seen.item());
        });
        final Rule urgent = on($.Item.seen, _ -> {}).priority(5);
    }

    static final class Pharmacy implements Business {
        final Rule claimsFirst = on($.Item.seen, seen -> {
            db.tryUpdate($.Item, seen.item(), where($.Item.stock.atLeast(1)), $.Item.stock.minus(1));
            db.atomically(tx -> tx.update($.Item, "other", $.Item.stock.minus(1)));
            ask();
            db.delete($.Item, seen.item());
        });
        final Rule checksAgain = on($.Item.seen, seen -> {
            db.get($.Item, seen.item());
            ask();
            db.tryUpdate($.Item, seen.item(), where($.Item.stock.atLeast(1)), $.Item.stock.minus(1));
            db.atomically(tx -> {
                tx.require($.Item, seen.item(), where($.Item.stock.is(0)));
                tx.delete($.Item, seen.item());
            });
        });
        final Rule unconditional = on($.Item.seen, seen -> {
            db.get($.Item, seen.item());
            ask();
            db.atomically(tx -> tx.delete($.Item, seen.item()));
        });
    }

    static class Desk {
        void reserve(Item.Seen seen) {
            book(seen);
        }
    }

    static final class Reception extends Desk implements Business {
        final Rule inherited = on($.Item.seen, seen -> reserve(seen));
    }

    private static byte[] bytes(String name) {
        try (var in = CheckThenActTest.class.getClassLoader().getResourceAsStream(name + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void onlyRulesThatCanLoseTheirTurnInBetweenAreNamed() {
        var code = new BusinessCode(
                Warehouse.vocabularies(), List.of(Clinic.class, BuiltIn.class), CheckThenActTest::bytes);
        assertThat(code.warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning)
                                .matches(
                                        "KON-1750 rule Clinic.careless reads \\(line \\d+\\), calls outside .* retried.*exclusive.*"),
                        warning -> assertThat(warning).contains("KON-1750", "Clinic.inOrderAsleep", "while it sleeps"),
                        warning -> assertThat(warning).contains("KON-1750", "Clinic.ownCode"),
                        warning -> assertThat(warning).contains("KON-1751", "Clinic.urgent"));
    }

    @Test
    void aRaceInAnInheritedMethodIsNamed() {
        var code = new BusinessCode(
                Warehouse.vocabularies(), List.of(Reception.class, BuiltIn.class), CheckThenActTest::bytes);

        assertThat(code.warnings()).singleElement().asString().contains("KON-1750", "Reception.inherited");
    }

    @Test
    void aWriteThatChecksAgainIsNoRaceButATransactionWithoutAConditionIs() {
        var code = new BusinessCode(
                Warehouse.vocabularies(), List.of(Pharmacy.class, BuiltIn.class), CheckThenActTest::bytes);

        assertThat(code.warnings())
                .singleElement()
                .asString()
                .contains("KON-1750", "Pharmacy.unconditional", "db.tryUpdate", "tx.require");
    }
}

package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** A cancelled run finishes its step only if its rule may reach an {@code undo}, so the search must miss none. */
class UndoScanTest {
    interface Carrier {
        void book();
    }

    static final class Courier implements Carrier {
        @Override
        public void book() {
            undo(() -> sleep(days(1)));
        }
    }

    static final class Shipping implements Business {
        final Rule direct = on($.Tally.hit, _ -> new Courier().book());
        final Rule throughAnInterface = on($.Tally.claimed, _ -> cheapest().book());
        final Rule without = on($.Tally.dozed, _ -> sleep(days(1)));

        private static Carrier cheapest() {
            return new Courier();
        }
    }

    static final class Prepared implements Business {
        private static final List<Runnable> STEPS = List.of(() -> reserve());

        final Rule direct = on($.Tally.hit, _ -> reserve());
        final Rule throughAList = on($.Tally.claimed, _ -> STEPS.forEach(Runnable::run));

        private static void reserve() {
            undo(() -> sleep(days(1)));
        }
    }

    static final class Charger implements Consumer<String> {
        @Override
        public void accept(String item) {
            undo(() -> sleep(days(1)));
        }
    }

    static final class Charging implements Business {
        final Rule direct = on($.Tally.hit, hit -> charger().accept(hit.tally()));
        final Rule throughTheJdk =
                on($.Tally.claimed, hit -> List.of(hit.tally()).forEach(new Charger()));

        private static Consumer<String> charger() {
            return new Charger();
        }
    }

    static final class Shared implements Business {
        private final Consumer<Tally.Hit> booking = Shared::book;

        final Rule direct = on($.Tally.hit, Shared::book);
        final Rule throughAField = on($.Tally.claimed, hit -> booking.accept(hit));
        final Rule unrelated = on($.Tally.dozed, _ -> sleep(days(1)));

        private static void book(Tally.Hit hit) {
            undo(() -> db.delete($.Tally, hit.tally()));
        }
    }

    static class Checkout {
        void pay(Tally.Hit hit) {
            sleep(days(1));
        }
    }

    static final class CardCheckout extends Checkout {
        @Override
        void pay(Tally.Hit hit) {
            Shared.book(hit);
        }
    }

    static final class Overriding implements Business {
        private final Checkout checkout = new CardCheckout();

        final Rule direct = on($.Tally.hit, hit -> checkout.pay(hit));
        final Rule byReference = on($.Tally.claimed, checkout::pay);
    }

    private static List<String> rulesThatMayUndo(Class<? extends Business> business) {
        var model = RehearsalModel.model(List.of(business));
        var message = Message.of("m", Message.EVENTS, "Tally.hit", "s", Rehearsal.START, Json.object(), "");
        return model.rulesOf(business.getSimpleName()).values().stream()
                .filter(rule -> model.mayUndo(RunRecord.accepted(
                        "r", 0, rule.name(), message, null, rule.fingerprint(), Rehearsal.START, RunRelease.UNKNOWN)))
                .map(RuleModel::name)
                .toList();
    }

    @Test
    void anUndoBehindAnInterfaceCountsAlthoughAnotherRuleCallsItDirectly() {
        assertThat(rulesThatMayUndo(Shipping.class))
                .containsExactlyInAnyOrder("Shipping.direct", "Shipping.throughAnInterface");
    }

    @Test
    void anUndoCountsForARuleThatCallsTheBodyOfAnotherThroughAField() {
        assertThat(rulesThatMayUndo(Shared.class)).containsExactlyInAnyOrder("Shared.direct", "Shared.throughAField");
    }

    @Test
    void anUndoInAnOverrideCountsForARuleWhoseBodyIsAMethodReference() {
        assertThat(rulesThatMayUndo(Overriding.class))
                .containsExactlyInAnyOrder("Overriding.direct", "Overriding.byReference");
    }

    @Test
    void anUndoThatTheJdkCallsBackCountsForTheRuleThatCreatesItsObject() {
        assertThat(rulesThatMayUndo(Charging.class))
                .containsExactlyInAnyOrder("Charging.direct", "Charging.throughTheJdk");
    }

    @Test
    void anUndoBehindALambdaInAFieldCountsAlthoughAnotherRuleCallsItDirectly() {
        assertThat(rulesThatMayUndo(Prepared.class))
                .containsExactlyInAnyOrder("Prepared.direct", "Prepared.throughAList");
    }
}

package kontor.testkit;

import static kontor.kernel.run.RunState.COMPLETED;
import static kontor.kernel.run.RunState.WAITING;
import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Tally;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run that waits for a command does not keep a permit that the command needs. */
@Tag("when-testkit-changes")
class FlowAskingTest {
    static void ask(Hit hit) {
        tell("begin " + hit.number());
        send($.Order.price, new Order.Quote(hit.other(), hit.number()));
        tell("end " + hit.number());
    }

    static Order.Price price(Order.Quote quote) {
        tell("price " + quote.amount());
        return new Order.Price(0);
    }

    /** No time passes, so no timeout helps. */
    private static void nothingStalls(Class<? extends Business> business) {
        withCrashAtEveryStep(business, stage -> {
            stage.submit("one", $.Tally.hit, new Hit("a", "b", 1));
            stage.send("two", $.Tally.hit, new Hit("b", "b", 2));
            stage.send("one", $.Tally.hit, new Hit("a", "b", 1));
            assertThat(stage.states("one", "two")).containsOnly(COMPLETED);
            assertThat(stage.accepted).hasSize(6).doesNotHaveDuplicates();
        });
    }

    static final class Shared implements Business {
        final Rule hit = on($.Tally.hit, FlowAskingTest::ask).concurrency(1).shared("carrier");
        final Rule price =
                on($.Order.price, FlowAskingTest::price).concurrency(1).shared("carrier");
    }

    @Test
    void anAskerGivesUpThePermitOfASharedLimit() {
        nothingStalls(Shared.class);
    }

    static final class Keyed implements Business {
        final Rule hit = on($.Tally.hit, FlowAskingTest::ask)
                .inOrder()
                .concurrency(1, Hit::other)
                .shared("carrier");
        final Rule price = on($.Order.price, FlowAskingTest::price)
                .concurrency(1, _ -> "b")
                .shared("carrier");
    }

    @Test
    void soDoesARunInOrderThatWouldWaitForeverAtALimitWithAKey() {
        nothingStalls(Keyed.class);
    }

    static final class Chain implements Business {
        final Rule hit = on($.Tally.hit, hit -> {
                    tell("begin " + hit.number());
                    send($.Tally.take, new Tally.Take("t" + hit.number(), hit.number()));
                    tell("end " + hit.number());
                })
                .timeout(minutes(5))
                .concurrency(1)
                .shared("carrier");
        final Rule between = on($.Tally.take, take -> {
            send($.Order.price, new Order.Quote("q" + take.number(), take.number()));
            return new Tally.Taken(1);
        });
        final Rule price =
                on($.Order.price, FlowAskingTest::price).concurrency(1).shared("carrier");
    }

    @Test
    void aPermitIsGivenUpAcrossARuleWithoutLimits() {
        nothingStalls(Chain.class);
    }

    static final class Recursive implements Business {
        final Rule hit = on($.Tally.hit, hit -> send($.Tally.take, new Tally.Take("t2", 2)));
        final Rule take = on($.Tally.take, take -> {
                    long below = take.number() - 1;
                    if (below >= 0) {
                        send($.Tally.take, new Tally.Take("t" + below, below));
                    }
                    tell(take.number());
                    return new Tally.Taken(1);
                })
                .concurrency(1);
    }

    @Test
    void aRuleCanAskItselfAboutAnotherSubject() {
        withCrashAtEveryStep(Recursive.class, stage -> {
            stage.send("one", $.Tally.hit, new Hit("a", "-", 1));
            assertThat(stage.accepted).containsExactly("0", "1", "2");
        });
    }

    static final class Slow implements Business {
        final Rule hit = on($.Tally.hit, FlowAskingTest::ask).concurrency(1).shared("carrier");
        final Rule price = on($.Order.price, quote -> {
                    sleep(minutes(10));
                    return new Order.Price(0);
                })
                .concurrency(1)
                .shared("carrier");
    }

    @Test
    void anAskerKeepsItsTurnAsLongAsItWouldWithItsPermit() {
        FlowStage.withoutCrash(Slow.class, stage -> {
            stage.send("one", $.Tally.hit, new Hit("a", "x", 1));
            stage.send("two", $.Tally.hit, new Hit("a", "y", 2));
            stage.after(seconds(29));
            assertThat(stage.accepted).containsExactly("begin 1");
            stage.after(seconds(2));
            assertThat(stage.accepted).containsExactly("begin 1", "begin 2");
        });
    }

    static final class Unrelated implements Business {
        final Rule hit = on($.Tally.hit, FlowAskingTest::ask).concurrency(1);
        final Rule price = on($.Order.price, quote -> {
                    sleep(seconds(10));
                    return new Order.Price(0);
                })
                .concurrency(1);
    }

    @Test
    void anAskerKeepsAPermitThatNoCommandNeeds() {
        FlowStage.withoutCrash(Unrelated.class, stage -> {
            stage.send("one", $.Tally.hit, new Hit("a", "x", 1));
            stage.send("two", $.Tally.hit, new Hit("b", "y", 2));
            stage.after(seconds(9));
            assertThat(stage.accepted).containsExactly("begin 1");
            assertThat(stage.states("two")).containsExactly(WAITING);
        });
    }
}

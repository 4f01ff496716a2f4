package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Question;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Event;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wall clock that is set, or a run that takes its time, changes when things happen, and not whether they do. */
class ClocksTest {
    private static final Instant START = Instant.parse("2026-11-02T09:00:00Z");

    static final class Waiting implements Business {
        final Rule listened = on($.Tally.listened, hit -> {
            sleep(seconds(hit.number()));
            next($.Bell.rung, $.Bell.listener.is(hit.number()));
            db.upsert($.Tally, "all", $.Tally.matched.plus(1));
        });

        final Rule dozed = on($.Tally.dozed, hit -> {
                    Run.current().call("outside", "try", hit, Tally.Hit.class);
                    switch (hit.other()) {
                        case "sleep" -> sleep(days(1));
                        case "next" -> next($.Bell.rung, $.Bell.listener.is(-1L), days(1));
                        default ->
                            user.decide(
                                    Question.approval("check", "Is it right?").within(days(1)));
                    }
                    db.upsert($.Tally, "all", $.Tally.slept.plus(1));
                })
                .retry(new Retry(2, days(2), days(2)));
    }

    static final class EveryMinute implements Business {
        final Rule clock = every("* * * * *", () -> db.upsert($.Tally, "all", $.Tally.ticks.plus(1)));
    }

    static final class EverySecond implements Business {
        final Rule clock = every("* * * * * *", () -> db.upsert($.Tally, "all", $.Tally.ticks.plus(1)))
                .missed(Missed.NONE)
                .overlap();
    }

    private Model model;
    private Store store;
    private VirtualNode node;
    private int messages;

    private void start(Class<? extends Business> business) {
        model = RehearsalModel.model(List.of(business));
        store = new MemoryStore(model, VirtualNode.Shape.STANDARD.shards());
        Outside downAtFirst = call -> {
            if (node.now().equals(START)) {
                throw new IOException("down");
            }
            return call.request();
        };
        node = new VirtualNode(VirtualNode.Shape.STANDARD, model, store, downAtFirst, Chance.NONE, Witness.NONE, START);
        node.awaitIdle();
    }

    private void setClock(Duration offset) {
        IntStream.range(0, VirtualNode.Shape.STANDARD.shards()).forEach(shard -> node.setClock(shard, offset));
        node.advance(Duration.ZERO);
    }

    private <P> void submit(Event<P> event, P payload) {
        node.submit(Admission.admit(
                model,
                new Admission.Inbound(
                        "m" + messages++, Message.EVENTS, event.name(), null, node.now(), Json.of(payload), "", null)));
        node.awaitIdle();
    }

    private long count(String field) {
        return join(store.entity("Tally", "all"))
                .map(all -> Json.of(all.state()).path(field).asLong())
                .orElse(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runsHearWhatComesAfterTheClockWentBack(boolean restart) {
        start(Waiting.class);
        LongStream.range(0, 10).forEach(i -> submit($.Tally.listened, new Tally.Hit("t" + i, "", i)));
        setClock(seconds(-3));
        if (restart) {
            node.crash();
        }
        LongStream.range(0, 10).forEach(i -> submit($.Bell.rung, new Bell("b" + i, i, true)));
        node.advance(minutes(1));
        assertThat(count("matched")).isEqualTo(10);
    }

    @Test
    void aRunDoesNotHearWhatCameBeforeItWhileTheClockWasAhead() {
        start(Waiting.class);
        setClock(days(1));
        submit($.Bell.rung, new Bell("b", 0, true));
        setClock(Duration.ZERO);
        submit($.Tally.listened, new Tally.Hit("t", "", 0));
        assertThat(count("matched")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep", "next", "decide"})
    void aDayCountsFromItsStepAlsoAfterARetryTwoDaysLater(String verb) {
        start(Waiting.class);
        submit($.Tally.dozed, new Tally.Hit("t", verb, 0));
        node.advance(days(3).minusSeconds(1));
        assertThat(count("slept")).isZero();
        node.advance(seconds(1));
        assertThat(count("slept")).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScheduleGoesOnAfterTheClockWasADayAhead(boolean restart) {
        start(EveryMinute.class);
        setClock(days(1));
        node.advance(seconds(90));
        assertThat(count("ticks")).isEqualTo(2);
        setClock(Duration.ZERO);
        if (restart) {
            node.crash();
        }
        node.advance(minutes(3));
        assertThat(count("ticks")).isEqualTo(5);
        // Tomorrow's two ticks have run already.
        setClock(days(1).minusMinutes(5));
        long before = count("ticks");
        node.advance(minutes(3));
        assertThat(count("ticks")).isEqualTo(before + 1);
    }

    @Test
    void aClockThatGoesBackRepeatsNoTick() {
        start(EveryMinute.class);
        node.advance(seconds(330));
        setClock(minutes(-3));
        node.advance(minutes(4));
        assertThat(count("ticks")).isEqualTo(6);
    }

    @Test
    void ticksThatPassWhileTheProcessStandsStillAreMissed() {
        start(EverySecond.class);
        node.advance(seconds(3));
        setClock(minutes(2));
        node.advance(seconds(2));
        assertThat(count("ticks")).isEqualTo(5);
    }
}

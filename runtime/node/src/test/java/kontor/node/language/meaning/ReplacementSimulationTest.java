package kontor.node.language.meaning;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.scope;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rate;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.words.WaitFilter;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.virtual.Outside;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages cancel and replace runs whose compensations are slow or fail at first, while shards and nodes die. */
@Tag("slow")
class ReplacementSimulationTest {
    private static final String ID = VirtualRecital.ID;
    private static final Retry PATIENT = new Retry(100, Duration.ofMinutes(1), Duration.ofMinutes(2));

    private static final List<Class<? extends Business>> BUSINESSES =
            List.of(Plain1.class, Plain2.class, Limited1.class, Limited2.class, Throttled1.class, Throttled2.class);

    static final class Plain1 implements Business {
        final Rule replace = replacing();
        final Rule rest = resting();
        final Rule resume = resuming();
        final Rule answer = answering();
    }

    static final class Limited1 implements Business {
        final Rule replace = replacing().concurrency(1);
        final Rule rest = resting();
        final Rule resume = resuming();
        final Rule answer = answering();
    }

    static final class Throttled1 implements Business {
        final Rule replace = replacing().throttle(new Rate(2, minutes(1)));
        final Rule rest = resting();
        final Rule resume = resuming();
        final Rule answer = answering();
    }

    @KontorEdition(2)
    static final class Plain2 implements Business {
        final Rule replace = replacing();
        final Rule rest = resting();
        final Rule resume = resuming();
        final Rule answer = answering();
    }

    @KontorEdition(2)
    static final class Limited2 implements Business {
        final Rule replace = replacing().concurrency(1);
        final Rule rest = resting();
        final Rule resume = resuming();
        final Rule answer = answering();
    }

    @KontorEdition(2)
    static final class Throttled2 implements Business {
        final Rule replace = replacing().throttle(new Rate(2, minutes(1)));
        final Rule rest = resting();
        final Rule resume = resuming();
        final Rule answer = answering();
    }

    private static Rule.On<Recital.Cue> replacing() {
        return on($.Recital.cued, ReplacementSimulationTest::reserve)
                .cancelOn($.Recital.cued)
                .cancelOn($.Recital.halted)
                .retry(PATIENT);
    }

    private static Rule resting() {
        return on($.Recital.rest, ReplacementSimulationTest::rest)
                .retry(PATIENT)
                .parallel();
    }

    private static Rule resuming() {
        return on($.Recital.resumed, state -> hold(state.from())).retry(PATIENT);
    }

    private static Rule answering() {
        return on($.Recital.begun, asked -> send($.Recital.prompted, new Recital.Cue(ID, (int) asked.seed())));
    }

    private static void reserve(Recital.Cue cue) {
        db.upsert($.Recital, ID, $.Recital.lines.append("cued"));
        if (cue.number() % 2 == 0) {
            continueAs(
                    $.Recital.resumed,
                    new Recital.Resumed(ID, new Recital.Begun(ID, 0, true, true), Instant.EPOCH, cue.number()));
        }
        hold(cue.number());
    }

    private static void hold(int number) {
        var seat = new Recital.Rest(ID, number);
        switch (number / 1_000) {
            case 0 -> scope(days(999), () -> send($.Recital.rest, seat));
            case 1 -> all(List.of(1), atOnce(1), _ -> send($.Recital.rest, seat));
            case 2 -> each($.Recital, _ -> sit(number));
            case 3 -> all(List.of(1), atOnce(1).keepCompleted(), _ -> sit(number));
            default -> sit(number);
        }
    }

    private static void sit(int number) {
        note("+" + number);
        undo(() -> {
            linger(number);
            note("-" + number);
        });
        linger(number / 6);
        sleep(days(99));
    }

    private static void linger(int number) {
        switch (number % 6) {
            case 0 -> next($.Recital.prompted, about(ID), minutes(5));
            case 1 -> send($.Recital.rest, new Recital.Rest("other " + number, 0));
            case 2 -> all(List.of(1, 2), atOnce(2), part -> sleep(minutes(part)));
            case 3 -> api.fetch("https://partner.example/" + number);
            case 4 -> {
                send($.Recital.begun, new Recital.Begun(ID, number, true, true));
                next($.Recital.prompted, about(ID), WaitFilter.keepingOthers(answer -> answer.number() == number));
            }
            default -> {
                // It is quick.
            }
        }
    }

    private static Recital.Rested rest(Recital.Rest rest) {
        if (rest.days() == 0) {
            sleep(minutes(5));
        } else {
            sit(rest.days());
        }
        return new Recital.Rested(rest.days());
    }

    private static void note(String line) {
        db.upsert($.Recital, ID, $.Recital.lines.append(line));
    }

    /** A partner that fails the first call of each request. */
    private static Outside downAtFirst() {
        var known = new HashSet<JsonNode>();
        return call -> {
            if (known.add(call.request())) {
                throw new IOException("the partner is down");
            }
            return Json.object().put("status", 200);
        };
    }

    @Test
    @Simulator
    void noRunBeginsBeforeTheOneThatItReplacesHasCompensated() {
        Seeds.first(120, 1119755171, 216383483, 550903105).forEach(ReplacementSimulationTest::simulate);
    }

    private static void simulate(long seed) {
        var recital = new VirtualRecital(BUSINESSES.get(Math.floorMod(seed, BUSINESSES.size())), seed, downAtFirst());
        var random = recital.dice.random();
        int number = 0;
        for (int message = 1; message <= 12; message++) {
            recital.node.advance(Duration.ofSeconds(20L * random.nextInt(3) * random.nextInt(12)));
            recital.node.work(random.nextInt(3) * random.nextInt(20));
            if (message < 12 && random.nextInt(4) == 0) {
                recital.submit($.Recital.halted, message, new Recital.Halted(ID));
            } else if (message < 12 && random.nextInt(4) == 0) {
                recital.submit($.Recital.prompted, message, new Recital.Cue(ID, 0));
            } else {
                number = 1_000 * random.nextInt(6) + 50 * message + random.nextInt(50);
                recital.submit($.Recital.cued, message, new Recital.Cue(ID, number));
            }
        }
        recital.node.advance(Duration.ofDays(1));

        var lines =
                recital.lines().stream().filter(line -> !line.equals("cued")).toList();
        var begun = lines.stream().filter(line -> line.startsWith("+")).toList();
        var expected = begun.stream()
                .flatMap(line -> Stream.of(line, line.replace('+', '-')))
                .toList();
        assertThat(lines)
                .as("seed %d", seed)
                .endsWith("+" + number)
                .isEqualTo(expected.subList(0, expected.size() - 1));
        assertThat(recital.runs())
                .as("seed %d", seed)
                .filteredOn(run ->
                        !run.state().ended() && run.row() == null && !run.rule().endsWith(".rest"))
                .hasSize(1);
    }
}

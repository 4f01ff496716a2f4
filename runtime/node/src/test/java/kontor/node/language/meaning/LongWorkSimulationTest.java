package kontor.node.language.meaning;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.heartbeat;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.onFailure;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import kontor.kernel.run.RunState;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.words.Heartbeat;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Long steps lose their connection, and some fail for good, while shards and nodes die. */
@Tag("slow")
class LongWorkSimulationTest {
    private static final String ID = VirtualRecital.ID;
    private static final int LINES = 7;
    private static final Retry PATIENT = new Retry(100, Duration.ofSeconds(1), Duration.ofSeconds(10));

    /** How far a step has come, and the lines that its attempts have handled since the progress from which each began. */
    record Cursor(int line, String handled) {}

    static final class FirstEdition implements Business {
        final Rule load = on($.Recital.cued, LongWorkSimulationTest::load).retry(PATIENT);
        final Rule report = onFailure(failed -> note("failed " + failed.id())).retry(PATIENT);
    }

    @KontorEdition(2)
    static final class SecondEdition implements Business {
        final Rule load = on($.Recital.cued, LongWorkSimulationTest::load).retry(PATIENT);
        final Rule report = onFailure(failed -> note("failed " + failed.id())).retry(PATIENT);
    }

    private static void load(Recital.Cue cue) {
        var handled = step(
                "load",
                heartbeat(seconds(30)).retry(Retry.times(8)),
                String.class,
                (_, progress) -> read(cue.number(), progress));
        note(cue.number() + " " + handled);
    }

    /** Without its progress, no attempt would reach the end. The last line of every third file is broken. */
    private static String read(int file, Heartbeat.Progress progress) throws IOException, InterruptedException {
        var cursor = progress.last(Cursor.class).orElse(new Cursor(0, ""));
        for (int read = 0; cursor.line() < LINES; read++) {
            if (read == 2 || (file % 3 == 0 && cursor.line() == LINES - 1)) {
                throw new IOException("line " + cursor.line() + " cannot be read");
            }
            cursor = new Cursor(cursor.line() + 1, cursor.handled() + cursor.line());
            progress.save(cursor);
        }
        return cursor.handled();
    }

    private static void note(String line) {
        db.upsert($.Recital, ID, $.Recital.lines.append(line));
    }

    @Test
    @Simulator
    void aStepContinuesFromItsProgressAndEachFailedRunIsReportedOnce() {
        Seeds.first(30).forEach(LongWorkSimulationTest::simulate);
    }

    private static void simulate(long seed) {
        var recital = new VirtualRecital(seed % 2 == 0 ? SecondEdition.class : FirstEdition.class, seed);
        for (int file = 1; file <= 6; file++) {
            recital.node.work(recital.dice.random().nextInt(60));
            recital.submit($.Recital.cued, file, new Recital.Cue(ID, file));
        }
        recital.node.advance(Duration.ofDays(9));

        var reports = recital.runs().stream()
                .filter(run -> run.state() == RunState.FAILED)
                .map(run -> "failed " + run.id())
                .toList();
        assertThat(reports).as("seed %d", seed).hasSize(2);
        assertThat(recital.lines())
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(Stream.of(1, 2, 4, 5).map(file -> file + " 0123456"), reports.stream())
                                .toList());
    }
}

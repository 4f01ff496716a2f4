package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Precedent;
import kontor.kernel.run.ReplayHost;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.node.Businesses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tukaani.xz.XZInputStream;

/**
 * No release retains the built-in rules, so this build must continue the runs of each release from any step. If it does not, put the
 * changed step behind a {@code BuiltInVersion}.
 */
class TranscriptsTest {
    private static final Model MODEL = Businesses.load(List.of()).code().model();
    private static final String DIFFERS = "differs: ";

    /** The second release changed these steps. A run of the first that has recorded one is blocked, and takes no step twice. */
    private static final List<String> CHANGED_BEFORE_VERSIONS = List.of(
            "BuiltIn.Deliveries.release for m2 differs: step 0 was each Delivery, now with other values",
            "BuiltIn.Billing.refund for m15 differs: step 5 was update Refund, now with other values");

    private static List<OpenRun> runsOf(String release) throws IOException {
        try (var in = new XZInputStream(Files.newInputStream(Path.of("released", release, "transcripts.ndjson.xz")))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> Wire.of(Json.parse(line), OpenRun.class))
                    .toList();
        }
    }

    /** Replays the first steps of a run, and returns the next step that this build takes, or why it cannot. */
    private static String next(OpenRun open, List<StepRecord> steps, boolean isInterrupted) {
        var host = new Host(open);
        var ticket = new Ticket(
                open.run().starting(1, open.run().fingerprint()), open.message(), steps, false, isInterrupted);
        Thread.startVirtualThread(() -> host.replay(ticket));
        return host.next.join();
    }

    @ParameterizedTest
    @MethodSource("kontor.compatibility.Libraries#releases")
    void everyRunOfAReleaseContinuesFromEachOfItsSteps(String release) throws IOException {
        var runs = runsOf(release);
        var differences = new ArrayList<String>();

        for (var open : runs) {
            for (int done = 0; done <= open.steps().size(); done++) {
                var next = next(open, open.steps().subList(0, done), false);
                if (next.startsWith(DIFFERS)) {
                    differences.add(open.run().rule() + " for " + open.message().id() + " " + next);
                    break;
                }
            }
        }

        assertThat(runs).hasSizeGreaterThan(30);
        assertThat(differences).isEqualTo(release.equals("fae7243") ? CHANGED_BEFORE_VERSIONS : List.of());
    }

    @ParameterizedTest
    @MethodSource("kontor.compatibility.Libraries#releases")
    void aWriteThatACrashHasLeftUnrecordedKeepsItsPlace(String release) throws IOException {
        for (var open : runsOf(release)) {
            for (var write : open.steps()) {
                if (StepKind.of(write).writesBeforeItsRecord()) {
                    assertThat(next(open, open.steps().subList(0, write.index()), true))
                            .as(
                                    "step %d of %s for %s",
                                    write.index(),
                                    open.run().rule(),
                                    open.message().id())
                            .isEqualTo(write.kind() + " " + write.target());
                }
            }
        }
    }

    @Test
    void aRefundThatHasNotAskedForTheBalanceYetTakesTheNewSteps() throws IOException {
        var refund = runsOf("1a1876a").stream()
                .filter(open -> open.run().rule().equals("BuiltIn.Billing.refund"))
                .findFirst()
                .orElseThrow();
        var beforeBalance = refund.steps().stream()
                .takeWhile(step -> !StepKind.LIST.is(step))
                .toList();

        assertThat(next(refund, beforeBalance, false)).isEqualTo("version 2");
    }

    @Test
    void aRecordOfOtherStepsIsNoticed() throws IOException {
        var runs = runsOf("1a1876a");
        var mail = runs.stream()
                .filter(open -> open.run().rule().equals("BuiltIn.Mail.send"))
                .findFirst()
                .orElseThrow();
        var charge = runs.stream()
                .filter(open -> open.run().rule().equals("BuiltIn.Billing.charge"))
                .findFirst()
                .orElseThrow();

        assertThat(next(charge, mail.steps(), false)).startsWith(DIFFERS);
    }

    private static final class Host extends ReplayHost {
        private final CompletableFuture<String> next = new CompletableFuture<>();

        Host(OpenRun open) {
            super(MODEL, open.run().startedAt());
        }

        private void end(String found) {
            next.complete(found);
            abandonThread();
        }

        @Override
        public Precedent precedent() {
            return new Precedent() {
                @Override
                public void begins(int index, StepKind kind, String target, JsonNode request, String hash) {
                    end(kind.word() + " " + target);
                }
            };
        }

        @Override
        public void fits() {
            // The replay goes on to the next step.
        }

        @Override
        public void fitsIfSame(Map<Integer, StepArguments> unchecked) {
            // As above.
        }

        @Override
        public void lacksSecret(String reason) {
            end("needs a key that is not stored");
        }

        @Override
        public void differs(String reason) {
            end(DIFFERS + reason);
        }

        @Override
        public void finish(Progress progress, End end) {
            end("ends");
        }
    }
}

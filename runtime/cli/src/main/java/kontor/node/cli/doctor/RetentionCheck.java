package kontor.node.cli.doctor;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import kontor.kernel.backend.RetentionHolds;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.text.TimeText;
import kontor.pekko.PekkoNode;
import kontor.store.spi.Diagnosis;

/** Finds the runs that keep messages beyond the retention period. */
final class RetentionCheck {
    private static final String NAME = "retention";

    private RetentionCheck() {}

    static Diagnosis of(Store store, Model model, Duration retention) {
        var holds = RetentionHolds.find(store, model, PekkoNode.CLOCK.instant().minus(retention), List.of())
                .all();
        return holds.isEmpty()
                ? Diagnosis.ok(NAME, "no wait holds old messages back")
                : Diagnosis.note(
                        NAME,
                        "old messages are kept for runs that may wait for them: "
                                + holds.stream().map(RetentionCheck::described).collect(Collectors.joining("; ")),
                        "they are deleted once those runs have ended; cancel a run that nobody needs. See docs/storage.md#retention");
    }

    private static String described(RetentionHolds.Hold hold) {
        var run = hold.run();
        return "%s since %s for run %s of %s (%s)"
                .formatted(
                        hold.type(),
                        TimeText.of(hold.since()),
                        run.id(),
                        run.rule(),
                        run.state().word());
    }
}

package kontor.store.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.backend.ListRows.MessageScan;
import kontor.kernel.backend.SubjectRows;
import kontor.kernel.message.SubjectKeys;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;

/** Messages and reads for measuring the work in a backend's index of subjects. */
public final class SubjectReads {
    public static final String TYPE = "Thing.paid";

    private SubjectReads() {}

    /** Returns a record of messages, each with a run for a row. The even ones are about "busy", and the others about their own "b1", "b3" and so on. */
    public static ShardRecord payments(long sequence, int from, int to) {
        var events = new ArrayList<ShardEvent>();
        for (int i = from; i < to; i++) {
            var bill = i % 2 == 0 ? "busy" : "b" + i;
            var message = message("m" + i, TYPE, bill, Json.object().put("bill", bill), i);
            var run = RunRecord.accepted("r" + i, 0, "Rule.of", message, "row" + i, "f", at(i), RunRelease.UNKNOWN);
            events.add(
                    new ShardEvent.Accepted(message, List.of(run.with(RunState.COMPLETED, at(i), null, null, null))));
        }
        return new ShardRecord(0, sequence, 1, events);
    }

    /** Makes each read that must not grow with the payments. */
    public static <X extends Exception> void readEach(SubjectRows<X> rows) throws X {
        long first = SubjectKeys.first("busy");
        var keys = rows.keys(first, first + SubjectKeys.PER_SUBJECT);
        assertThat(keys).hasSize(1);
        var selection = new SubjectRows.Selection(keys, List.of("m1"), rows.holders(TYPE));
        for (var scan : List.of(
                new MessageScan(TYPE, at(0), 0, false, false),
                new MessageScan(TYPE, at(0), Long.MAX_VALUE, true, true))) {
            var positions = rows.positions(selection, scan, 5);
            assertThat(positions).hasSize(11);
            assertThat(rows.messages(positions, scan)).isNotEmpty();
            var places = rows.runsOfMessages(positions, RunState.COMPLETED, "Rule.of");
            assertThat(rows.runs(places.stream().map(SubjectRows.RunPlace::run).toList()))
                    .isNotEmpty();
        }
        assertThat(rows.runsOfRow("row1", Long.MAX_VALUE, RunState.COMPLETED, "Rule.of", 5))
                .hasSize(1);
        assertThat(rows.anyRuns(RunState.FAILED, null, 5)).isEmpty();
        assertThat(rows.anyRuns(null, "Rule.rare", 5)).isEmpty();
    }
}

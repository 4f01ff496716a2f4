package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static kontor.testkit.contract.StoreFixtures.step;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointWrite;
import kontor.kernel.where.Filter;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** A record has the writes of the shard and of the entities: all of them or none. */
public interface FoldingContract extends StoreUnderTest {
    @Test
    default void aMessageItsRunAndItsEntitiesAreOneRecord() {
        var caused = message("c-1", "x", 1);
        var first = created("x", "{'id':'x','views':1}", 1, new Stored.Caused(caused, true));
        var second = updated("x", first.after(), "{'views':2,'price':1.50}", 2);
        var third = updated("x", second.after(), "{'views':3}", 3);
        var fourth = updated("x", third.after(), "{'views':4}", 4);
        var run = run("r-1", first.shard(), caused, RunState.RUNNING, null);
        var ended = run.ended(RunState.COMPLETED, at(4), null, null);

        record(
                first.shard(),
                1,
                new ShardEvent.EntityWritten(first),
                new ShardEvent.Dispatched(caused.source(), caused.id(), List.of(run)),
                new ShardEvent.EntityWritten(second),
                new ShardEvent.EntityWritten(third),
                new ShardEvent.EntityWritten(fourth),
                new ShardEvent.Stepped("r-1", List.of(step(0, 1))),
                new ShardEvent.Moved(ended));

        assertThat(got(store().entity("Thing", "x"))).contains(fourth.after());
        assertThat(got(store().run("r-1")).orElseThrow().run()).isEqualTo(ended);
        assertThat(got(store().rows("Thing", Filter.EVERY, List.of(), 9, null)).items())
                .containsExactly(new EntityRow("x", fourth.after()));
        assertThat(got(store().history("Thing", "x", 0, 9)))
                .containsExactly(first.event(), second.event(), third.event(), fourth.event());
        assertThat(got(store().shard(first.shard(), at(9))).pending()).isEmpty();
        assertThat(got(store().openRuns())).isEmpty();
    }

    @Test
    default void anEntityThatDoesNotFollowRefusesItsWholeRecord() {
        var first = created("x", "{'id':'x'}", 1);
        var accepted = new ShardEvent.Accepted(message("m-1", "x", 1), List.of());
        var written = new ShardEvent.EntityWritten(first);

        refused(store().write(new ShardRecord(first.shard(), 1, 1, List.of(accepted, written, written))), "KON-3009");

        assertThat(got(store().message("m-1"))).isEmpty();
        assertThat(got(store().entity("Thing", "x"))).isEmpty();
        record(first.shard(), 1, accepted, written);
    }

    @Test
    default void aJointWriteHasAllItsRecordsInOrderOrNone() {
        Assumptions.assumeTrue(store().joinsWrites(), "the store has no transactions across shards");
        var first = created("x", "{'id':'x'}", 1);
        var second = updated("x", first.after(), "{'views':2}", 2);
        int own = first.shard();
        int other = (own + 1) % StoreFixtures.SHARDS;
        var message = message("m-1", "y", 1);
        var run = run("r-1", other, message, RunState.RUNNING, null);
        var creation = new ShardRecord(own, 1, 1, List.of(new ShardEvent.EntityWritten(first)));
        var start = new ShardRecord(other, 1, 1, List.of(new ShardEvent.Accepted(message, List.of(run))));

        refused(
                store().write(new JointWrite(List.of(creation, start, new ShardRecord(own, 2, 1, creation.events())))),
                "KON-3009");
        assertThat(got(store().message("m-1"))).isEmpty();
        assertThat(got(store().entity("Thing", "x"))).isEmpty();

        var ended = run.ended(RunState.COMPLETED, at(4), null, null);
        write(new JointWrite(List.of(
                creation,
                start,
                new ShardRecord(own, 2, 1, List.of(new ShardEvent.EntityWritten(second))),
                new ShardRecord(other, 2, 1, List.of(new ShardEvent.Moved(ended))))));
        assertThat(got(store().entity("Thing", "x"))).contains(second.after());
        assertThat(got(store().run("r-1")).orElseThrow().run()).isEqualTo(ended);
        assertThat(got(store().shard(other, at(9))).sequence()).isEqualTo(2);
    }
}

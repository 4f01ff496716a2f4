package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.*;

import java.util.List;
import java.util.Map;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.WaitAddress;
import kontor.store.journal.PlainJournal;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Test;

final class ScratchDumpTest {
    @Test
    void dump() throws Exception {
        var settings = PostgresSettings.of(Schemas.fresh().url(), "zzdump");
        try (var store = Schemas.open(settings, THING)) {
            var m = message("m1", "t1", 1);
            await(store.write(new ShardRecord(1, 1, 1, List.of(
                new ShardEvent.Accepted(m, List.of(run("r1", 1, m, RunState.SLEEPING, at(500)))),
                new ShardEvent.Stepped("r1", List.of(step(0, 2))),
                new ShardEvent.Awaiting("r1", 1, "Thing.paid", Map.of("id", "\"t1\""), at(2), WaitAddress.of("Thing.paid", Map.of("id", "\"t1\""))),
                new ShardEvent.Delayed(message("m2", "t1", 3), at(600)),
                new ShardEvent.Posted(2, 1, new Envelope.Reply("r0", 1, new Outcome.Done(Json.of(1)))),
                new ShardEvent.Taken(3, 4),
                new ShardEvent.Ticked("Rule.daily", at(4), null),
                new ShardEvent.EntityWritten(created("t1", "{'id':'t1','name':'Lamp','price':1.50,'day':'2026-11-01','tags':['new'],'open':true,'views':1}", 5))))));
            await(store.embed("Thing", "t1", 1, new float[] {1, 2}));
            await(store.claim(new Claim("Thing", "name", "Lamp", "t1", 1)));
            await(store.plain().append(List.of(new PlainJournal.Entry("notes", 1, 5, "w", "", new PlainJournal.Packed(1, "", new byte[] {1}), null))));
        }
        new ProcessBuilder("pg_dump", "--inserts", "-O", "-x", "-n", "zzdump", "-f", "/tmp/pgh/dump.sql", "postgres://depot:s3cret@127.0.0.1:" + PostgresServer.shared().port() + "/depot").inheritIO().start().waitFor();
    }
}

package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.Personal;
import kontor.sdk.Searchable;
import kontor.sdk.Unique;
import kontor.sdk.words.Event;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.store.journal.JournalStore;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests with personal data: a vocabulary of guests, and a folder for their keys. */
public abstract class Guests {
    /** A person. */
    public record Guest(
            String id,
            @Personal @Unique @Searchable String name,
            @Personal BigDecimal debt,
            String room) {}

    /** A message about one. */
    public record Arrival(String id, String name) {}

    protected static final Model MODEL = ModelBuilder.build(List.of(new Words()), List.of(), _ -> "");
    static final NounModel GUEST = Objects.requireNonNull(MODEL.noun("Guest"));

    @TempDir
    protected Path folder = Path.of("");

    private static final class Words implements Index {
        @Override
        public List<Noun<?>> nouns() {
            return List.of(new Noun<>("Guest", Guest.class));
        }

        @Override
        public List<Verb<?>> verbs() {
            return List.of(new Event<>("Guest.arrives", Arrival.class));
        }
    }

    protected PersonalSettings settings() {
        return new PersonalSettings(folder.resolve("keys"), List.of());
    }

    protected PersonalStore node(JournalStore store) {
        var node = PersonalStore.ofNode(store, settings());
        node.adopt(MODEL);
        return node;
    }

    /** Writes a guest with a message, and with a run that has copied the name into a step, its result and its error. */
    protected static void arrive(PersonalStore store, String id, String name, String room) {
        int shard = Ids.shard(id, StoreFixtures.SHARDS);
        long epoch = await(store.own(shard));
        var state = (ObjectNode) Json.of(new Guest(id, name, new BigDecimal("12.50"), room));
        var message = StoreFixtures.message("m-" + id, "Guest.arrives", id, Json.of(new Arrival(id, name)), 1);
        var run = StoreFixtures.run("r-" + id, shard, message, RunState.RUNNING, null);
        var at = StoreFixtures.at(2);
        var copy = Json.of("Dear " + name);
        var events = List.of(
                new ShardEvent.Accepted(message, List.of(run)),
                new ShardEvent.EntityWritten(
                        StoreFixtures.stored(GUEST, id, EntityState.NONE, new EntityCommand.Create(state), 1)),
                new ShardEvent.Stepped(
                        run.id(),
                        List.of(new StepRecord(0, "call", "mail", name, copy, new Outcome.Done(copy), at, at, 1))),
                (ShardEvent) new ShardEvent.Moved(
                        run.with(RunState.FAILED, at, null, new Outcome.Refused("KON-5001", name), copy)));
        await(store.claim(new Store.Claim("Guest", "name", name, id, 1)));
        await(store.write(new ShardRecord(shard, await(store.sequence(shard)) + 1, epoch, events)));
    }

    protected static String shown(PersonalStore store, String id) {
        return await(store.entity("Guest", id)) + " " + await(store.history("Guest", id, 0, 10))
                + await(store.parked("r-" + id)) + await(store.message("m-" + id));
    }

    protected static boolean anyFileHas(Path folder, String text) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                try {
                    if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                        return true;
                    }
                } catch (NoSuchFileException gone) {
                    // The store has deleted it in the meantime.
                }
            }
        }
        return false;
    }
}

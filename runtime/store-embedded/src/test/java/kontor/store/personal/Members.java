package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.Indexed;
import kontor.sdk.Personal;
import kontor.sdk.Unique;
import kontor.sdk.words.Event;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.journal.JournalStore;
import kontor.testkit.contract.StoreFixtures;
import org.jspecify.annotations.Nullable;

/** The base of tests with members, whose addresses are personal, on a store whose calls they can watch. */
abstract class Members extends Guests {
    public record Member(
            String id,
            @Personal @Unique @Nullable String email,
            @Personal @Unique long number,
            @Indexed String club) {}

    /** It identifies no person. */
    public record Enquiry(@Personal String address) {}

    static final Model CLUB = model(Member.class);

    /** Is given the name and the result of each call of the store beneath the encryption. */
    volatile BiConsumer<String, Object> watcher = (_, _) -> {};

    static <T extends Record> Model model(Class<T> member) {
        var words = new Index() {
            @Override
            public List<Noun<?>> nouns() {
                return List.of(new Noun<>("Member", member));
            }

            @Override
            public List<Verb<?>> verbs() {
                return List.of(new Event<>("Member.enquired", Enquiry.class));
            }
        };
        return ModelBuilder.build(List.of(words), List.of(), _ -> "");
    }

    JournalStore open(String data) {
        var store = EmbeddedStore.open(folder.resolve(data), List.of(), StoreFixtures.SHARDS, Settings.standard());
        return (JournalStore) Proxy.newProxyInstance(
                JournalStore.class.getClassLoader(), new Class<?>[] {JournalStore.class}, (_, method, arguments) -> {
                    var result = method.invoke(store, arguments);
                    watcher.accept(method.getName(), result);
                    return result;
                });
    }

    static PersonalStore adopting(Model model, PersonalStore store) {
        store.adopt(model);
        return store;
    }

    PersonalStore start(Model model) {
        return adopting(model, PersonalStore.ofNode(open("data"), settings()));
    }

    static void write(JournalStore store, String subject, ShardEvent... events) {
        int shard = Ids.shard(subject, StoreFixtures.SHARDS);
        long epoch = await(store.own(shard));
        await(store.write(new ShardRecord(shard, await(store.sequence(shard)) + 1, epoch, List.of(events))));
    }

    /** Creates a member as its entity would under a model. */
    static void join(JournalStore store, Model model, Member member, long second) {
        var noun = Objects.requireNonNull(model.noun("Member"));
        var stored = StoreFixtures.stored(
                noun, member.id(), EntityState.NONE, new EntityCommand.Create((ObjectNode) Json.of(member)), second);
        UniqueValues.held(noun, stored.after())
                .forEach(value -> await(store.claim(UniqueValues.claim(noun, member.id(), value, 1))));
        write(store, member.id(), new ShardEvent.EntityWritten(stored));
    }
}

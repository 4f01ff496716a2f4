package kontor.testkit.memory;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.backend.RepeatedSearches;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.WaitQueries;
import kontor.sdk.Subject;
import kontor.sdk.Was;
import kontor.sdk.words.Event;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Test;

/** The messages that the search of waits takes from a store. */
final class WaitsBySubjectTest {
    private static final String TYPE = "Bill.paid";

    record Paid(@Subject @Was("invoice") String bill, String bank) {}

    private record Words(List<Noun<?>> nouns, List<Verb<?>> verbs) implements Index {}

    private final MemoryStore store = new MemoryStore(List.of(), SHARDS);
    private final Model model = ModelBuilder.build(
            List.of(new Words(List.of(), List.of(new Event<>(TYPE, Paid.class)))), List.of(), _ -> "");
    private int read;
    private int calls;

    /** The even ones have the field's earlier name. The sender of the last has given another subject. */
    private void pay(int count) {
        var events = IntStream.range(0, count)
                .mapToObj(i -> message(
                        "m" + i,
                        TYPE,
                        i == count - 1 ? "given" : "b" + i,
                        Json.object()
                                .put(i % 2 == 0 ? "invoice" : "bill", "b" + i)
                                .put("bank", "x"),
                        i))
                .<ShardEvent>map(one -> new ShardEvent.Accepted(one, List.of()))
                .toList();
        Futures.await(store.write(new ShardRecord(0, 1, 1, events)));
    }

    private static List<Waiting> waits(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new Waiting("m" + i, 0, 0, Map.of("bill", "\"b" + i + "\""), at(0), TYPE))
                .toList();
    }

    private Store counting() {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, arguments) -> {
                    var answer = method.invoke(store, arguments);
                    if (method.getName().startsWith("arrived")) {
                        var result = Futures.await((CompletionStage<?>) answer);
                        read += result instanceof Store.Page<?> page
                                ? page.items().size()
                                : ((List<?>) result).size();
                        calls++;
                    }
                    return answer;
                });
    }

    private void assertFound(List<Waiting> waits, int count) {
        assertThat(Futures.await(new WaitQueries(model, counting()).arrived(TYPE, waits)))
                .hasSize(count)
                .allMatch(match -> match.message().id().equals(match.waiting().run()));
    }

    @Test
    void oneWaitReadsItsMessageAndTheStrays() {
        pay(3_000);
        assertFound(waits(2_000, 2_001), 1);
        assertThat(read).isEqualTo(2);
    }

    @Test
    void manyWaitsReadAFewPagesAndThenOnlyTheirOwnMessages() {
        pay(5_000);
        assertFound(waits(4_400, 5_500), 600);
        assertThat(read).isEqualTo(1_000 + 600);
    }

    @Test
    void manyWaitsShareOnePassOverFewMessages() {
        pay(100);
        assertFound(waits(0, 5_000), 100);
        assertThat(calls).isOne();
    }

    @Test
    void aWaitForAnotherFieldReadsOnlySinceItsOwnRunBegan() {
        pay(3_000);
        var waits = new ArrayList<>(waits(9_000, 9_010));
        waits.add(new Waiting("other", 0, 0, Map.of("bank", "\"y\""), at(2_990), TYPE));
        assertFound(waits, 0);
        assertThat(read).isEqualTo(11);
    }

    @Test
    void aStartReadsOnlyWhatHasComeSinceTheMarkAndStillFindsALostMatch() {
        pay(3_000);
        var first = message("first", "x", 0);
        var open = new ShardEvent.Awaiting("r", 0, TYPE, Map.of("bank", "\"y\""), at(0));
        var other = new ShardEvent.Awaiting("r", 1, TYPE, Map.of("bank", "\"z\""), at(0));
        var lost = new ShardEvent.Awaiting("r", 2, TYPE, Map.of("bank", "\"x\""), at(0));
        var run = StoreFixtures.run("r", 0, first, RunState.WAITING, null);
        Futures.await(store.write(
                new ShardRecord(0, 2, 1, List.of(new ShardEvent.Accepted(first, List.of(run)), open, other, lost))));
        new RepeatedSearches(model, store)
                .advance(Objects.requireNonNull(RepeatedSearches.endOf(store)), List.of(TYPE));
        // It has its sender's stamp, which is earlier than those before the mark.
        var late = message("late", TYPE, "b", Json.object().put("bill", "b").put("bank", "y"), 5);
        Futures.await(store.write(new ShardRecord(0, 3, 1, List.of(new ShardEvent.Accepted(late, List.of())))));

        var found = Futures.await(
                new RepeatedSearches(model, counting()).arrived(TYPE, List.of(open.in(0), other.in(0), lost.in(0))));

        assertThat(found).extracting(match -> match.message().id()).containsExactlyInAnyOrder("late", "m0");
        assertThat(read).isEqualTo(2);
    }
}

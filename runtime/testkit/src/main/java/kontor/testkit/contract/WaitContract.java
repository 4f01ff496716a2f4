package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.where.WaitAddress;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.WaitQueries.Match;
import kontor.kernel.where.Wanted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages find their waits by address, and many waits find their messages in one pass. */
public interface WaitContract extends StoreUnderTest {
    private WaitQueries queries() {
        return new WaitQueries(Parcels.NEWER, store());
    }

    /** Writes a shard's first record: a run, and its waits. */
    private void begin(int shard, List<ShardEvent.Awaiting> waits) {
        var message = message("begin-" + shard, "x", 1);
        var events = new ArrayList<ShardEvent>(waits);
        events.addFirst(
                new ShardEvent.Accepted(message, List.of(run("r-" + shard, shard, message, RunState.WAITING, null))));
        record(shard, 1, events.toArray(ShardEvent[]::new));
    }

    private static ShardEvent.Awaiting waitFor(int shard, int step, Map<String, String> wanted) {
        return new ShardEvent.Awaiting(
                "r-" + shard, step, Parcels.TYPE, wanted, at(0), WaitAddress.of(Parcels.TYPE, wanted));
    }

    private List<Integer> candidates(String data) {
        var message = message("m", Parcels.TYPE, "x", Json.parse(data.replace('\'', '"')), 9);
        return got(queries().candidates(Parcels.TYPE, List.of(message))).stream()
                .map(Waiting::step)
                .toList();
    }

    private void accept(List<Message> messages) {
        record(
                5,
                1,
                messages.stream()
                        .map(message -> new ShardEvent.Accepted(message, List.of()))
                        .toArray(ShardEvent[]::new));
    }

    @Test
    default void aMessageMeetsOnlyTheWaitsForItsOwnValuesWhateverTheirKind() {
        var waits = new ArrayList<ShardEvent.Awaiting>();
        for (int i = 0; i < 100; i++) {
            waits.add(waitFor(3, i, Map.of("id", "\"p" + i + "\"")));
            waits.add(waitFor(3, 100 + i, Map.of("depot", "\"north\"", "weight", i + ".0")));
            waits.add(waitFor(3, 200 + i, Map.of("tags", "[\"t" + i + "\"]")));
            waits.add(waitFor(3, 300 + i, Parcels.becomes("weight", i)));
        }
        begin(3, waits);

        assertThat(candidates("{'id':'p7','depot':'north','weight':8,'tags':['t9']}"))
                .containsExactlyInAnyOrder(7, 108, 209, 308);
        assertThat(candidates("{'id':'other','depot':'north','weight':-1}")).isEmpty();
        assertThat(got(store().waitForms(Parcels.TYPE))).hasSize(4);
        assertThat(got(store().waitForms("Parcel.lost"))).isEmpty();
    }

    @Test
    default void waitsAtOneAddressComeAndGoOneByOne() {
        var everyone = Map.of("id", "\"all\"");
        begin(3, List.of(waitFor(3, 1, everyone), waitFor(3, 2, everyone)));
        begin(4, List.of(waitFor(4, 3, everyone)));
        record(3, 2, new ShardEvent.AwaitingOver("r-3", 1), waitFor(3, 4, everyone));
        assertThat(candidates("{'id':'all'}")).containsExactlyInAnyOrder(2, 3, 4);

        record(
                3,
                3,
                new ShardEvent.AwaitingOver("r-3", 2),
                new ShardEvent.AwaitingOver("r-3", 4),
                waitFor(3, 5, everyone));
        assertThat(candidates("{'id':'all'}")).containsExactlyInAnyOrder(3, 5);

        record(3, 4, waitFor(3, 5, Map.of("id", "\"one\"")));
        assertThat(candidates("{'id':'all'}")).containsExactly(3);
        assertThat(candidates("{'id':'one'}")).containsExactly(5);
    }

    @Test
    default void aWaitWithoutAnAddressIsFoundOnceItIsFiledAndOneThatIsOverStaysOver() {
        var wanted = Map.of("id", "\"p\"");
        var address = WaitAddress.of(Parcels.TYPE, wanted);
        var old = new ShardEvent.Awaiting("r-3", 1, Parcels.TYPE, wanted, at(0));
        begin(3, List.of(old, new ShardEvent.Awaiting("r-3", 2, Parcels.TYPE, wanted, at(0))));
        record(
                3,
                2,
                new ShardEvent.AwaitingOver("r-3", 2),
                new ShardEvent.WaitFiled("r-3", 1, address, 0),
                new ShardEvent.WaitFiled("r-3", 2, address, 0),
                new ShardEvent.WaitFiled("r-gone", 1, address, 0));

        var filed = old.in(3).at(address);
        assertThat(got(store().waitingAt(Parcels.TYPE, Set.of(address)))).containsExactly(filed);
        assertThat(got(store().waiting(Parcels.TYPE))).containsExactly(filed);
        assertThat(got(store().shard(3, at(0))).waiting()).containsExactly(filed);
        record(3, 3, new ShardEvent.AwaitingOver("r-3", 1));
        assertThat(candidates("{'id':'p'}")).isEmpty();
    }

    @Test
    default void manyWaitsFindTheirFirstMessagesAcrossPagesAndNoneFromBeforeTheirTime() {
        accept(IntStream.range(0, 1_200)
                .mapToObj(i -> message("m" + i, Parcels.TYPE, "x", Json.object().put("weight", i % 600), i))
                .toList());
        var waits = IntStream.of(0, 99, 100, 599, 600)
                .mapToObj(i -> new Waiting("r", i, 3, Map.of("weight", "" + i), at(i == 0 ? 50 : 100), Parcels.TYPE))
                .toList();

        assertThat(got(queries().arrived(Parcels.TYPE, waits)))
                .extracting(
                        match -> match.waiting().step() + " " + match.message().id())
                .containsExactlyInAnyOrder("0 m600", "99 m699", "100 m100", "599 m599");
    }

    /** The waits and the messages are those of two releases, between which a noun, fields and constants were renamed. */
    @Test
    @Tag("seeded")
    default void anAddressNeverHidesAWaitFromAMessageThatEndsIt() {
        long seed = ContractSeed.givenOr(1);
        var parcels = new Parcels(new Random(seed));
        var messages =
                IntStream.range(0, samples(150)).mapToObj(parcels::message).toList();
        accept(messages);
        // The second round adds waits that no address can serve.
        for (int shard = 3; shard <= 4; shard++) {
            var run = "r-" + shard;
            boolean withBoxes = shard == 4;
            begin(
                    shard,
                    IntStream.range(0, 200)
                            .mapToObj(step -> parcels.waitFor(run, step, withBoxes))
                            .toList());
            for (var model : List.of(Parcels.NEWER, Parcels.OLDER)) {
                agreesWithTryingEveryPair(model, messages, "seed " + seed + " (set -Dkontor.seed)");
            }
        }
    }

    private void agreesWithTryingEveryPair(Model model, List<Message> messages, String seed) {
        var queries = new WaitQueries(model, store());
        var all = got(queries.waiting(Parcels.TYPE));
        var first = new LinkedHashMap<Waiting, String>();
        for (var message : messages) {
            var translated = model.translate(message);
            var ended = all.stream()
                    .filter(wait -> Wanted.matches(wait, translated))
                    .toList();
            ended.forEach(wait -> first.putIfAbsent(wait, message.id()));
            var candidates = got(queries.candidates(message.type(), List.of(message)));
            assertThat(queries.matches(candidates, List.of(message), Wanted::matches))
                    .as("%s: %s", seed, message)
                    .extracting(Match::waiting)
                    .containsExactlyInAnyOrderElementsOf(ended);
        }
        var swept = got(queries.arrived(Parcels.TYPE, all)).stream()
                .collect(Collectors.toMap(
                        Match::waiting, match -> match.message().id()));
        assertThat(swept).as(seed).isNotEmpty().isEqualTo(first);
    }
}

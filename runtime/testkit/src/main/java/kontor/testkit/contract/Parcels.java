package kontor.testkit.contract;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import kontor.kernel.entity.Triggers;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.where.WaitAddress;
import kontor.kernel.where.Wanted;
import kontor.sdk.Default;
import kontor.sdk.Was;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Trigger;
import kontor.sdk.words.Verb;
import org.jspecify.annotations.Nullable;

/** A noun in two releases, and random waits and messages in the names of either. Values are few, so that many match. */
final class Parcels {
    static final String TYPE = "Parcel.created";
    static final Model NEWER = model(new Noun<>("Parcel", Parcel.class), Lineage.NONE);
    /** The earlier release, which has learned the later names from the store. */
    static final Model OLDER = model(new Noun<>("Packet", Packet.class), NEWER.lineage());

    private static final List<BigDecimal> WEIGHTS = List.of(
            BigDecimal.ZERO, new BigDecimal("0.00"), BigDecimal.TEN, new BigDecimal("10.0"), new BigDecimal("2.5"));

    private final Random random;

    enum Speed {
        SLOW,
        FAST
    }

    enum Service {
        SLOW,
        @Was("FAST")
        EXPRESS
    }

    record Carton(int size) {}

    record Box(@Was("size") int litres, @Default("1") int layers) {}

    record Packet(
            String id,
            @Nullable String hub,
            BigDecimal weight,
            Speed speed,
            List<String> tags,
            Map<String, Integer> fees,
            Carton box) {}

    @Was("Packet")
    record Parcel(
            String id,
            @Was("hub") @Nullable String depot,
            BigDecimal weight,
            @Was("speed") Service service,
            List<String> tags,
            Map<String, Integer> fees,
            Box box,
            @Default("false") boolean insured) {}

    private record Words(List<Noun<?>> nouns, List<Verb<?>> verbs) implements Index {}

    Parcels(Random random) {
        this.random = random;
    }

    private static Model model(Noun<?> noun, Lineage known) {
        return ModelBuilder.build(List.of(new Words(List.of(noun), List.of())), List.of(), _ -> "")
                .in(new Deployment("", 0, known, Map.of(), Set.of()));
    }

    static Map<String, String> becomes(String field, @Nullable Object value) {
        return edge(field, Trigger.Edge.BECOMES, value);
    }

    private static Map<String, String> edge(String field, Trigger.Edge edge, @Nullable Object value) {
        return Wanted.edge(new Trigger<>(new Noun<>("Parcel", Parcel.class), field, edge, value));
    }

    private static String type(boolean older) {
        return older ? "Packet.created" : TYPE;
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private ObjectNode data(boolean older) {
        var data = Json.object()
                .put("id", "p" + random.nextInt(3))
                .put(older ? "hub" : "depot", random.nextBoolean() ? null : any(List.of("north", "null", "🚚")))
                .put("weight", any(WEIGHTS))
                .put(older ? "speed" : "service", any(List.of("slow", older ? "fast" : "express")));
        data.set("tags", Json.of(any(List.of(List.of(), List.of("a", "b"), List.of("b", "a")))));
        data.set("fees", Json.parse(any(List.of("{\"a\":1,\"b\":2}", "{\"b\":2,\"a\":1}", "{}"))));
        int size = random.nextInt(2);
        data.set("box", Json.of(older ? new Carton(size) : new Box(size, 1)));
        return older ? data : data.put("insured", random.nextBoolean());
    }

    Message message(int number) {
        boolean older = random.nextBoolean();
        var data = data(older);
        if (random.nextBoolean()) {
            data.put(Triggers.BEFORE, any(WEIGHTS));
        }
        return StoreFixtures.message("m" + number, type(older), "x", Json.parse(Json.text(data)), number);
    }

    /** With {@code boxes}, a wait may be for a whole record that has changed inside. */
    ShardEvent.Awaiting waitFor(String run, int step, boolean boxes) {
        boolean older = random.nextBoolean();
        var like = data(older);
        var speed = older ? "speed" : "service";
        var fields = List.of("id", older ? "hub" : "depot", "weight", speed, "tags", "fees", older ? "id" : "insured");
        var wanted = new TreeMap<String, String>();
        if (random.nextInt(8) > 0) {
            var field = boxes && random.nextBoolean() ? "box" : any(fields);
            wanted.put(field, Json.text(like.get(field)));
        }
        switch (random.nextInt(6)) {
            case 0 -> wanted.put(speed, Json.text(like.get(speed)));
            case 1 -> wanted.putAll(becomes(speed, like.get(speed).asText()));
            case 2 -> wanted.putAll(edge("weight", any(List.of(Trigger.Edge.values())), any(WEIGHTS)));
            default -> {}
        }
        var all = Wanted.of(wanted, random.nextBoolean() ? List.of() : List.of("m" + random.nextInt(10)));
        var since = StoreFixtures.at(random.nextInt(10));
        return new ShardEvent.Awaiting(run, step, type(older), all, since, WaitAddress.of(type(older), all));
    }
}

package kontor.node.move;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Items;
import kontor.kernel.model.Json;

/** Counts and digests of all items of a store, without what a move changes: positions, the lengths of vectors, and stored names. */
final class Contents {
    private record Sum(long count, long digest) {
        static final Sum NONE = new Sum(0, 0);
    }

    private final Map<String, Sum> sums = new HashMap<>();
    private final UnaryOperator<String> nouns;
    private final MessageDigest sha;
    private long messages;

    /** Creates an empty digest, which knows each noun by the name that {@code nouns} returns. */
    Contents(UnaryOperator<String> nouns) {
        this.nouns = nouns;
        try {
            this.sha = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    void add(Item item) {
        switch (item) {
            case Item.Document _, Item.Journal _, Item.Snapshots _ -> add("documents", Items.write(item));
            // Its number in the place of its position, so that the order counts.
            case Item.Logged(int shard, long _, var message, boolean pending, var runs) ->
                add("messages", Items.write(new Item.Logged(shard, ++messages, message, pending, runs)));
            case Item.Run _ -> add("runs", Items.write(item));
            case Item.Slotted _ -> add("rows of shards", sorted(Json.parseOwn(Items.write(item))));
            case Item.Event(var noun, var id, var event) ->
                add("events of " + nouns.apply(noun), Items.write(new Item.Event("", id, event)));
            case Item.Vector(var noun, var id, long version, float[] vector) ->
                add("embeddings of " + nouns.apply(noun), id + " " + version + " " + signs(vector));
            case Item.Claimed(var claim) ->
                add(
                        "unique values of " + nouns.apply(claim.noun()),
                        claim.value() + " " + claim.id() + " " + claim.version());
            case Item.Table _, Item.Gone _ -> {
                // The target has the tables of newer built-in nouns too.
            }
        }
    }

    private void add(String kind, String text) {
        add(kind, text.getBytes(StandardCharsets.UTF_8));
    }

    private void add(String kind, byte[] bytes) {
        var sum = sums.getOrDefault(kind, Sum.NONE);
        sums.put(
                kind,
                new Sum(
                        sum.count + 1,
                        sum.digest + ByteBuffer.wrap(sha.digest(bytes)).getLong()));
    }

    // The values that a wait demands have no order.
    private static String sorted(JsonNode node) {
        if (node.isObject()) {
            var members = new TreeMap<String, String>();
            node.properties().forEach(member -> members.put(member.getKey(), sorted(member.getValue())));
            return members.toString();
        }
        return node.isArray()
                ? node.valueStream().map(Contents::sorted).toList().toString()
                : node.toString();
    }

    // A store may scale a vector, which rounds its numbers.
    private static String signs(float[] vector) {
        var signs = new StringBuilder();
        for (float number : vector) {
            signs.append(number > 0 ? '+' : number < 0 ? '-' : '0');
        }
        return signs.toString();
    }

    /** Returns a phrase for each kind of item in which a target differs from this source. */
    List<String> differences(Contents target) {
        var kinds = new TreeSet<>(sums.keySet());
        kinds.addAll(target.sums.keySet());
        var differences = new ArrayList<String>();
        for (var kind : kinds) {
            var here = sums.getOrDefault(kind, Sum.NONE);
            var there = target.sums.getOrDefault(kind, Sum.NONE);
            if (!here.equals(there)) {
                differences.add(
                        here.count == there.count
                                ? "the " + kind + " differ in content"
                                : "the source has " + here.count + " " + kind + ", the target " + there.count);
            }
        }
        return differences;
    }
}

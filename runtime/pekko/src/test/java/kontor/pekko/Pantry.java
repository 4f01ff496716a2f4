package kontor.pekko;

import static kontor.sdk.Do.*;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.pekko.words.$;
import kontor.pekko.words.Jar;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;

/** Rules that make large things, or take long. */
public final class Pantry implements Business {
    /** Stands in for a JVM that orders a map otherwise at each start. */
    private static final AtomicInteger LABELS = new AtomicInteger();

    final Rule stuffed =
            on($.Jar.stuffed, use -> db.upsert($.Jar, use.jar(), $.Jar.layers.append("ä".repeat(use.amount() / 2))));

    final Rule counted = on($.Jar.counted, use -> db.upsert($.Jar, use.jar(), $.Jar.count.plus(use.amount())))
            .timeout(days(365));

    final Rule inspected = on($.Jar.inspected, use -> {
        db.upsert($.Jar, use.jar(), $.Jar.count.plus(use.amount()));
        db.count($.Jar);
    });

    final Rule report = on($.Jar.report, asked -> {
        sleep(Duration.ofMillis(asked.millis()));
        return new Jar.Text("x".repeat(asked.bytes()));
    });

    final Rule weighed = on($.Jar.weighed, use -> send($.Jar.report, new Jar.Report("scales", use.amount(), 0)));

    final Rule awaited = on($.Jar.awaited, use -> send($.Jar.report, new Jar.Report("scales", 1, use.amount())));

    final Rule swept = on($.Jar.swept, use -> {
        var layers = IntStream.range(0, use.amount())
                .map(_ -> db.get($.Jar, use.jar()).layers().size())
                .sum();
        each($.Jar, _ -> each($.Jar, jar -> db.update($.Jar, jar.id(), $.Jar.count.plus(layers))));
    });

    final Rule divided = on($.Jar.divided, use -> {
        var parts = IntStream.range(0, use.amount()).boxed().toList();
        var results = all(parts, Integer.class, atOnce(20), part -> {
            Run.current().call("slow", "take", 500, Void.class);
            db.upsert($.Jar, use.jar(), $.Jar.count.plus(1));
            return part;
        });
        if (!results.equals(parts)) {
            throw refuse("the results are " + results);
        }
    });

    final Rule hurried = on($.Jar.hurried, use -> Run.current().call("slow", "take", use.amount(), Void.class))
            .timeout(Duration.ofMillis(300))
            .retry(new Retry(3, Duration.ofMillis(1), Duration.ofMillis(1)));

    final Rule rationed = on($.Jar.rationed, use -> Run.current().call("slow", "take", use.amount(), Void.class))
            .concurrency(3);

    final Rule rushed = on($.Jar.rushed, use -> Run.current().call("slow", "take", use.amount(), Void.class))
            .timeout(Duration.ofMillis(100))
            .retry(Retry.never())
            .concurrency(1);

    final Rule labelled = on($.Jar.labelled, use -> {
        var label = new TreeMap<>(Map.of("a", 1L, "b", 2L));
        db.upsert(
                $.Jar,
                use.jar(),
                $.Jar.count.plus(use.amount()),
                $.Jar.label.to(LABELS.incrementAndGet() % 2 == 0 ? label : label.descendingMap()));
    });

    final Rule renewed = on($.Jar.renewed, _ -> {
        var jar = db.create($.Jar, new Jar(newId(), 0, null, List.of()));
        db.delete($.Jar, jar.id());
        db.create($.Jar, jar);
    });

    final Rule poured = on($.Jar.poured, use -> {
        db.atomically(tx -> {
            tx.upsert($.Jar, use.jar(), $.Jar.count.minus(use.amount()));
            tx.upsert($.Jar, "jug", $.Jar.count.plus(use.amount()));
        });
    });

    final Rule emptied = on($.Jar.emptied, use -> {
        db.tryUpdate($.Jar, use.jar(), where($.Jar.count.is((long) use.amount())), $.Jar.count.to(0L));
    });

    // The shelves are spread over the shards.
    final Rule shelved = on($.Jar.shelved, use -> {
        for (int shelf = 0; shelf < use.amount(); shelf++) {
            db.upsert($.Jar, "shelf-" + shelf, $.Jar.count.plus(1));
        }
    });

    public static Message message(String verb, String jar, int amount) {
        return FaultyNode.message(
                "Jar." + verb,
                UUID.randomUUID().toString(),
                Json.object().put("jar", jar).put("amount", amount));
    }
}

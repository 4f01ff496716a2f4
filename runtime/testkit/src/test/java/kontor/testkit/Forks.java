package kontor.testkit;

import static kontor.sdk.Do.*;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Tally;

/** Rules with branches, for the simulator: {@link BranchVerdict} checks their marks. */
final class Forks implements Business {
    static final List<Event<Tally.Hit>> VERBS = List.of($.Tally.gathered, $.Tally.raced, $.Tally.hit);

    private static final Retry PATIENT = new Retry(20, Duration.ofSeconds(1), Duration.ofMinutes(1));

    final Rule gathered = on($.Tally.gathered, hit -> {
                var options = atOnce(1 + (int) hit.number() % 3);
                var items = items(hit.number() % 5);
                var results = all(
                        items,
                        Long.class,
                        hit.number() % 4 == 0 ? options.timeout(minutes(3)) : options,
                        item -> tenfold(hit, item));
                mark(results.equals(items.stream().map(item -> 10 * item).toList()) ? "right" : "wrong");
            })
            .concurrency(1)
            .retry(PATIENT);

    final Rule raced = on($.Tally.raced, hit -> {
                long winner = first(items(3), Long.class, atOnce(2).timeout(minutes(9)), item -> {
                    mark("held");
                    undo(() -> mark("released"));
                    sleep(minutes((hit.number() + item) % 3));
                    Run.current().call("outside", "try", hit, Tally.Hit.class);
                    if (hit.number() % 7 == 0 || (hit.number() + item) % 4 == 0) {
                        throw refuse("item " + item + " gives up");
                    }
                    return item;
                });
                mark("won by " + winner);
            })
            .retry(PATIENT);

    private static List<Long> items(long count) {
        return LongStream.range(0, count).boxed().toList();
    }

    private static long tenfold(Tally.Hit hit, long item) {
        mark("began");
        switch ((int) (hit.number() + item) % 7) {
            case 0 -> sleep(minutes(2 + item));
            case 1 -> send($.Tally.take, new Tally.Take(hit.other(), hit.number()));
            case 2 -> Run.current().call("outside", "try", hit, Tally.Hit.class);
            case 3 -> {
                return all(List.of(item, item), Long.class, half -> 5 * half).stream()
                        .reduce(0L, Long::sum);
            }
            case 4 -> {
                if (item == 1) {
                    throw refuse("item 1 is refused");
                }
            }
            default -> {}
        }
        return 10 * item;
    }

    private static void mark(String what) {
        db.create($.Mark, new Mark(newId(), what, Run.current().id()));
    }
}

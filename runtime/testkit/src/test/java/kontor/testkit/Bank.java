package kontor.testkit;

import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static kontor.sdk.Do.where;

import java.time.Duration;
import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.Db;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Purse.Request;
import kontor.testkit.words.Slot;

/** Rules with transactions, for the simulator. A rule that sees half a transaction writes a mark that says so. */
final class Bank implements Business {
    static final List<String> PURSES = List.of("p0", "p1", "p2", "p3", "p4", "p5");
    static final String TORN = "torn";

    private static final Retry PATIENT = new Retry(50, Duration.ofSeconds(1), Duration.ofMinutes(1));

    final Rule opened = on(
            $.Purse.opened,
            request -> db.upsert($.Purse, request.purses().getFirst(), $.Purse.cents.to(request.cents())));

    final Rule paid = on($.Purse.paid, Bank::pay);

    final Rule regretted = on($.Purse.regretted, request -> {
        pay(request);
        undo(() -> db.atomically(tx -> {
            tx.update($.Purse, request.purses().getFirst(), $.Purse.cents.plus(total(request)));
            tx.upsert($.Purse, "reserve", $.Purse.cents.minus(total(request)));
        }));
        sleep(seconds(request.number() % 3));
        throw refuse("regretted");
    });

    final Rule forked = on(
            $.Purse.forked,
            request -> all(
                    request.purses().subList(1, request.purses().size()),
                    atOnce(2),
                    to -> db.atomically(tx -> move(
                            tx,
                            new Request(
                                    request.number(), List.of(request.purses().getFirst(), to), 1)))));

    final Rule hurried =
            on($.Purse.hurried, Bank::pay).timeout(seconds(10)).retry(PATIENT).concurrency(2);

    final Rule filled =
            on($.Purse.filled, request -> db.update($.Purse, request.purses().getFirst(), $.Purse.seen.append(-1L)));

    final Rule drained = on(
            $.Purse.drained,
            request -> db.tryUpdate(
                    $.Purse, request.purses().getFirst(), where($.Purse.tag.missing()), $.Purse.seen.append(-2L)));

    final Rule audited = on($.Purse.audited, _ -> db.atomically(tx -> PURSES.forEach(id -> tx.require($.Purse, id))));

    /** It reads two purses and writes one, which would allow write skew. */
    final Rule levelled = on($.Purse.levelled, request -> {
        var read = db.atomically(tx -> request.purses().forEach(id -> tx.require($.Purse, id)));
        db.atomically(tx -> {
            request.purses()
                    .forEach(id -> tx.require($.Purse, id, where($.Purse.version.is(read.version($.Purse, id)))));
            tx.update($.Purse, request.purses().getLast(), $.Purse.seen.append(-3L));
        });
    });

    final Rule tagged = on(
            $.Purse.tagged,
            request -> db.atomically(tx -> {
                tx.update($.Purse, request.purses().getFirst(), $.Purse.tag.to("tag " + request.number() % 4));
                tx.update($.Purse, request.purses().getLast(), $.Purse.tag.to("tag " + request.cents() % 4));
            }));

    final Rule labelled = on(
            $.Purse.labelled,
            request -> db.update(
                    $.Purse,
                    request.purses().getFirst(),
                    request.cents() % 2 == 0 ? $.Purse.tag.to("tag " + request.number() % 4) : $.Purse.tag.clear()));

    /** A fact is written past its shard's log, unless a transaction wants its id. */
    final Rule marked = on($.Purse.marked, request -> {
        var mark = new Mark("mark " + request.cents() % 3, "wanted", Long.toString(request.number()));
        if (request.number() % 2 == 0) {
            db.create($.Mark, mark);
        } else {
            db.atomically(tx -> {
                tx.create($.Mark, mark);
                tx.update($.Purse, request.purses().getFirst(), $.Purse.seen.append(-4L));
            });
        }
    });

    final Rule receipted = on($.Slot.created, slot -> {
        if (PURSES.stream()
                        .filter(id -> db.get($.Purse, id).seen().contains(slot.number()))
                        .count()
                < 2) {
            db.create($.Mark, new Mark(newId(), TORN, "the trigger of " + slot.id()));
        }
    });

    static void pay(Request request) {
        db.atomically(tx -> {
            move(tx, request);
            if (request.number() % 2 == 0) {
                tx.upsert($.Slot, new Slot("receipt " + request.number(), request.number()));
            }
        });
        if (!request.purses().stream().allMatch(id -> db.get($.Purse, id).seen().contains(request.number()))) {
            db.create($.Mark, new Mark(newId(), TORN, "the run of " + request.number()));
        }
    }

    private static long total(Request request) {
        return request.cents() * (request.purses().size() - 1);
    }

    private static void move(Db.Transaction tx, Request request) {
        var from = request.purses().getFirst();
        for (var id : request.purses()) {
            tx.update(
                    $.Purse,
                    id,
                    id.equals(from) ? $.Purse.cents.minus(total(request)) : $.Purse.cents.plus(request.cents()));
            tx.update($.Purse, id, $.Purse.seen.append(request.number()));
        }
    }
}

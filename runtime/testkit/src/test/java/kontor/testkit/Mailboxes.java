package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.where;

import java.time.Duration;
import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally;
import kontor.testkit.words.Tally.Hit;

/** Plain rules that depend on the guarantees of edition 2, for the simulator. Each edition has a business of the same name. */
final class Mailboxes {
    private static final Retry PATIENT = new Retry(200, Duration.ofSeconds(1), Duration.ofMinutes(1));

    private Mailboxes() {}

    interface First {
        final class Office implements Business {
            final Rule plain = on($.Tally.hit, Mailboxes::file).retry(PATIENT);
            final Rule calling = on($.Tally.echoed, Mailboxes::callAndFile).retry(PATIENT);
            final Rule limited =
                    on($.Tally.attempted, Mailboxes::callAndFile).retry(PATIENT).concurrency(1);
            final Rule asking = on($.Tally.wondered, Mailboxes::ask).retry(PATIENT);
            final Rule taking = on($.Tally.take, Mailboxes::take).retry(PATIENT).with(Rule.Guarantee.SUBJECT_ORDER);
            final Rule gathering =
                    on($.Tally.gathered, Mailboxes::gather).retry(PATIENT).concurrency(2);
            final Rule listening = on($.Tally.listened, Mailboxes::listen).retry(PATIENT);
            final Rule dozing = on($.Tally.dozed, Mailboxes::doze).retry(PATIENT);
            final Rule counting =
                    on($.Tally.claimed, Mailboxes::count).retry(PATIENT).parallel();
            final Rule halving = on($.Tally.raced, Mailboxes::halve).retry(PATIENT);
            final Rule beside = on($.Tally.raced, Mailboxes::callAndFile).retry(PATIENT);
        }
    }

    interface Second {
        @KontorEdition(2)
        final class Office implements Business {
            final Rule plain = on($.Tally.hit, Mailboxes::file).retry(PATIENT);
            final Rule calling = on($.Tally.echoed, Mailboxes::callAndFile).retry(PATIENT);
            final Rule limited =
                    on($.Tally.attempted, Mailboxes::callAndFile).retry(PATIENT).concurrency(1);
            final Rule asking = on($.Tally.wondered, Mailboxes::ask).retry(PATIENT);
            final Rule taking = on($.Tally.take, Mailboxes::take).retry(PATIENT).with(Rule.Guarantee.SUBJECT_ORDER);
            final Rule gathering =
                    on($.Tally.gathered, Mailboxes::gather).retry(PATIENT).concurrency(2);
            final Rule listening = on($.Tally.listened, Mailboxes::listen).retry(PATIENT);
            final Rule dozing = on($.Tally.dozed, Mailboxes::doze).retry(PATIENT);
            final Rule counting =
                    on($.Tally.claimed, Mailboxes::count).retry(PATIENT).parallel();
            final Rule halving = on($.Tally.raced, Mailboxes::halve).retry(PATIENT);
            final Rule beside = on($.Tally.raced, Mailboxes::callAndFile).retry(PATIENT);
        }
    }

    /** Appends the message's number to the list of its subject, which must therefore be in the order of the messages. */
    private static void file(Hit hit) {
        db.upsert($.Tally, hit.tally(), $.Tally.seen.append(hit.number()));
    }

    private static void callAndFile(Hit hit) {
        step("partner", _ -> {});
        file(hit);
    }

    private static void gather(Hit hit) {
        file(hit);
        all(List.of(0, 1), atOnce(2), depth -> send($.Tally.take, new Tally.Take(hit.tally(), depth)));
        db.modify($.Slot, "safe", slot -> new Slot(slot.id(), slot.number() + 1));
    }

    private static void listen(Hit hit) {
        file(hit);
        next($.Tally.hit, about(hit.tally()), seconds(100));
        db.modify($.Slot, "safe", slot -> new Slot(slot.id(), slot.number() + 1));
    }

    private static void ask(Hit hit) {
        file(hit);
        send($.Tally.take, new Tally.Take(hit.other(), hit.number() % 3));
    }

    /** Asks the next subject in a circle, and so may come to one that waits for it. */
    private static Tally.Taken take(Tally.Take take) {
        if (take.number() > 0) {
            send(
                    $.Tally.take,
                    new Tally.Take("t" + (Integer.parseInt(take.tally().substring(1)) + 1) % 3, take.number() - 1));
        }
        return new Tally.Taken(take.number());
    }

    private static void doze(Hit hit) {
        file(hit);
        sleep(seconds(hit.number() % 90));
        db.modify($.Slot, "safe", slot -> new Slot(slot.id(), slot.number() + 1));
    }

    private static void count(Hit hit) {
        var id = "plain" + hit.number() % 2;
        switch ((int) (hit.number() % 5)) {
            case 0 -> db.update($.Slot, id, $.Slot.number.to(db.get($.Slot, id).number() + 1));
            case 1 ->
                db.upsert($.Slot, new Slot(id, db.find($.Slot, id).orElseThrow().number() + 1));
            case 2 ->
                db.update(
                        $.Slot,
                        id,
                        $.Slot.number.to(
                                db.sum($.Slot.number, where($.Slot.id.is(id))).longValue() + 1));
            default -> {
                long before = db.get($.Slot, id).number();
                db.atomically(tx -> tx.update($.Slot, id, $.Slot.number.to(before + 1)));
            }
        }
    }

    /** Moves half of one purse to another, and counts that. */
    private static void halve(Hit hit) {
        db.atomically(tx -> {
            long half = tx.get($.Slot, hit.tally()).number() / 2;
            tx.update(
                    $.Slot,
                    hit.tally(),
                    $.Slot.number.to(tx.get($.Slot, hit.tally()).number() - half));
            tx.update(
                    $.Slot,
                    hit.other(),
                    $.Slot.number.to(tx.get($.Slot, hit.other()).number() + half));
            tx.update($.Slot, "safe", $.Slot.number.plus(1L));
        });
    }
}

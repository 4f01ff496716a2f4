package kontor.testkit;

import static kontor.sdk.Do.ai;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;

import kontor.sdk.AiAgent;
import kontor.sdk.Business;
import kontor.sdk.Question;
import kontor.sdk.Ref;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest;
import kontor.testkit.words.Locker;
import kontor.testkit.words.Trip;
import kontor.testkit.words.Trip.Said;

/** A hotel's desk, at which an agent books and cancels trips. */
public final class Concierge implements Business {
    final Rule ask = on(
            $.Trip.ask,
            ask -> ai.agent("You book trips.")
                    .named("concierge")
                    .tools($.Trip.book, $.Trip.cancel)
                    .fixing($.Trip.book, "guest", ask.guest())
                    .allowing(
                            $.Trip.cancel,
                            trip -> db.get($.Trip, trip.id()).guest().equals(ask.guest()),
                            "not this guest's")
                    .approving(
                            $.Trip.book,
                            Question.approval("trip", "Book it?")
                                    .to("desk@example.com")
                                    .within(days(2)),
                            trip -> trip.price().compareTo(money("100")) > 0)
                    .reading($.Trip, $.Trip.guest.is(ask.guest()))
                    .budget(4, money("0.50"))
                    .conversation(ask.guest())
                    .ask(ask.text(), Said.class));

    final Rule chat = on(
            $.Trip.chat,
            ask -> new Said(ai.agent("You chat.")
                    .conversation(Ref.to(Guest.class, ask.guest()))
                    .ask(ask.text())));

    final Rule errand = on(
                    $.Trip.errand,
                    ask -> ai.agent("You run errands.")
                            .tools($.Email.send, $.Trip.equip, $.Trip.cancel)
                            .fixing($.Email.send, "to", ask.guest() + "@example.com")
                            .allowing(
                                    $.Trip.cancel,
                                    trip -> db.find($.Trip, trip.id()).isPresent(),
                                    "there is no such trip")
                            .approving($.Trip.cancel, "desk@example.com")
                            .reading($.Voucher, $.Voucher.guest.is(ask.guest()))
                            .ask(ask.text(), Said.class))
            .concurrency(1)
            .shared("desk");

    final Rule equip = on($.Trip.equip, wanted -> {
                db.create($.Locker, new Locker(wanted.locker(), wanted.badge(), null));
                return new Said("Equipped.");
            })
            .concurrency(1)
            .shared("desk");

    final Rule tinker = on($.Trip.tinker, ask -> mistaken(ask.text()).ask("?", Said.class));

    final Rule book = on($.Trip.book, wanted -> {
                if (wanted.id().equals("full")) {
                    throw refuse("the boat is full");
                }
                db.create($.Trip, new Trip(wanted.id(), wanted.guest(), wanted.price()));
                if (wanted.id().equals("broken")) {
                    throw new IllegalStateException("the harbour's system is down");
                }
                return new Trip.Booked(wanted.id(), "open-sesame");
            })
            .retry(Retry.never());

    final Rule cancel = on($.Trip.cancel, wanted -> db.delete($.Trip, wanted.id()));

    private static AiAgent mistaken(String how) {
        var agent = ai.agent("?").tools($.Trip.book);
        return switch (how) {
            case "approving" -> agent.approving($.Trip.cancel, "desk@example.com");
            case "choice" -> agent.approving($.Trip.book, Question.choice("trip", "Book it?", "yes", "no"), _ -> true);
            case "component" -> agent.fixing($.Trip.book, "geust", "ada");
            case "value" -> agent.fixing($.Trip.book, "guest", 7);
            case "twice" -> agent.reading($.Trip, $.Trip.guest.is("ada")).reading($.Trip);
            case "event" -> agent.tools($.Trip.created);
            case "conversation" -> agent.conversation("");
            default -> agent.budget(0);
        };
    }
}

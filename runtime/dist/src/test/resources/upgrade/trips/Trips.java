package trips;

import static kontor.sdk.Do.*;

import kontor.sdk.Business;
import kontor.sdk.Rule;
import trips.words.$;
import trips.words.Coach;
import trips.words.Ticket;

/** Sends between shards all that a ledger does not: commands, steps on entities, permits, matches and pages. */
public final class Trips implements Business {
    final Rule reserve = on(
            $.Coach.reserve,
            wanted -> new Coach.Seat(
                    db.upsert($.Coach, wanted.coach(), $.Coach.seats.plus(1)).seats()));

    final Rule book = on($.Trip.booked, booking -> {
                var seat = send($.Coach.reserve, new Coach.Reserve("coach"));
                var id = "ticket-" + booking.trip();
                db.create($.Ticket, new Ticket(id, booking.trip(), "seat-" + seat.number(), "Ada", 0));
                next($.Trip.paid, about(booking.trip()), days(1));
                db.update($.Ticket, id, $.Ticket.stamps.plus(1));
                sleep(days(14));
                each(
                        $.Ticket,
                        where($.Ticket.trip.is(booking.trip())),
                        ticket -> db.update($.Ticket, ticket.id(), $.Ticket.stamps.plus(10)));
            })
            .concurrency(3);
}

package club;

import static kontor.sdk.Do.*;

import kontor.sdk.Business;
import kontor.sdk.Question;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email.Mail;

/** Leaves a run in each place where a run can rest: asleep, waiting, at each kind of gate, with a person. */
public final class Club implements Business {
    final Rule join = on($.Member.joined, joined -> {
        db.create($.Member, new Member(joined.id(), joined.name(), joined.email(), joined.team(), money("0.00"), 0));
        send($.Email.send, Mail.text(joined.email(), "Welcome", "Hello " + joined.name()));
        sleep(days(30));
        db.update($.Member, joined.id(), $.Member.dues.plus(money("12.50")));
    });

    final Rule book = on($.Member.booked, booked -> {
                if (next($.Member.paid, about(booked.id()), days(20)).isPresent()) {
                    db.update($.Member, booked.id(), $.Member.visits.plus(1));
                }
            })
            .exclusive();

    final Rule sync = on($.Member.synced, synced -> db.update($.Member, synced.id(), $.Member.visits.plus(10)))
            .throttle(perHour(1));

    final Rule edit = on($.Member.edited, edited -> db.update($.Member, edited.id(), $.Member.visits.plus(100)))
            .debounce(days(2));

    final Rule visits = onBatch(
                    $.Member.visited,
                    all -> all.forEach(one -> db.update($.Member, one.id(), $.Member.visits.plus(1000))))
            .batch(50, days(3));

    final Rule apply = on($.Member.applied, applied -> {
        if (user.decide(Question.approval("coach", "Coach?")
                        .about($.Member, applied.id())
                        .within(days(60)))
                .approved()) {
            db.update($.Member, applied.id(), $.Member.team.to("coaches"));
        }
    });

    final Rule hook = on($.Webhook.received.from("bank"), hook -> api.slack.send("dues", hook.id()));
}

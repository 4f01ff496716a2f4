package kontor.bench;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;

import kontor.bench.words.$;
import kontor.bench.words.Member;
import kontor.sdk.Business;
import kontor.sdk.Rule;

/** The signup of the peers' programs: an account, one mail now and one in 14 days. */
public final class MemberBusiness implements Business {
    final Rule signup = on($.Member.signup, member -> {
        db.create($.Member, new Member(member.id(), member.email(), member.plan()));
        send($.Member.mail, new Member.Mail(member.id(), member.email(), "welcome"));
        send($.Member.mail, new Member.Mail(member.id(), member.email(), "trial-over"), in(days(14)));
    });

    // As in the peers' programs, a recorded step takes the place of the mail server.
    final Rule mail = on($.Member.mail, _ -> {
        var _ = now();
    });
}

package kontor.examples.patterns;

import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.sdk.Do.ago;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.every;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Offer;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email.Mail;

/** Freemium conversion: free users become customers. */
public final class FreemiumConversion implements Business {
    // Usage-based prompts
    final Rule limitReached = on($.Account.limitReached, reached -> {
        var account = db.get($.Account, reached.account());
        send(Mail.to(account.address(), "upgrade-prompt")
                .with("currentUsage", reached.usage())
                .with("limit", reached.limit())
                .with("benefit", "Upgrade to continue using " + reached.feature()));
    });

    // Time-based campaigns, once per account
    final Rule trialEnding = every($.Daily, () -> {
        var recent = $.Account.plan.is(FREE).and($.Account.createdAt.between(ago(days(21)), ago(days(14))));
        each($.Account, where(recent, $.Account.upgradeOffered.missing()), account -> {
            if (db.count($.Event, where($.Event.account.is(account.id()), $.Event.type.is("feature_used"))) > 50) {
                // Active user
                var offer = db.upsert($.Offer, Offer.upgrade(account.id()));
                db.update($.Account, account.id(), $.Account.upgradeOffered.to(now()));
                send(Mail.to(account.address(), "upgrade-offer")
                        .with("discount", offer.discount())
                        .with("duration", offer.duration()));
            }
        });
    });
}

package my.template;

import static kontor.sdk.Do.*;
import static kontor.subscriptions.Plan.*;

import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email.Mail;
import kontor.subscriptions.SubscriptionAccount.Kind;
import kontor.subscriptions.Subscriptions;

/** Sells two plans. Customers subscribe, change their plan and cancel on their own page. */
public final class MyTemplate implements Business {
    static final Subscriptions billing = Subscriptions.of(
                    plan("starter").monthly(eur("29")).trial(days(14)),
                    plan("pro")
                            .monthly(eur("99"))
                            .yearly(eur("990"))
                            .features("reports")
                            .metered("reports", included(100), eur("0.10")))
            .dunning(days(3), days(7), days(14));

    final Rule invite = on(
            $.Customer.signup,
            customer -> send(
                    Mail.text(customer.email(), "Welcome", "Choose your plan: " + billing.link(customer.email()))));

    final Rule report = on($.Customer.report, wanted -> {
        if (!billing.has(wanted.email(), "reports")) {
            throw refuse("reports need the plan pro");
        }
        billing.record(wanted.email(), "reports", 1);
    });

    final Rule goodbye = billing.on(
            Kind.ENDED,
            ended -> send(
                    Mail.text(ended.account(), "Goodbye", "Come back any time: " + billing.link(ended.account()))));
}

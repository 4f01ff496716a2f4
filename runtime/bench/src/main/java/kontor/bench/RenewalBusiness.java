package kontor.bench;

import static kontor.sdk.Do.eur;
import static kontor.sdk.Do.on;
import static kontor.subscriptions.Plan.plan;

import kontor.bench.words.$;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.subscriptions.Choice;
import kontor.subscriptions.Subscriptions;

/** Bills one monthly plan. The jar does not list it, because the other businesses must load without the library. */
@KontorEdition(2)
public final class RenewalBusiness implements Business {
    final Subscriptions billing = Subscriptions.of(plan("pro").monthly(eur("29")));

    final Rule takeOver = on($.Member.takeOver, member -> {
        billing.takeOver(member.id(), Choice.of("pro"), member.until(), member.until());
    });
}

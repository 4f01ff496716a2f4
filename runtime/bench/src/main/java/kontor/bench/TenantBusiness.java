package kontor.bench;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;

import kontor.bench.words.$;
import kontor.sdk.Business;
import kontor.sdk.Policy;
import kontor.sdk.Rule;

/** Makes each meter a tenant. The jar does not list it, because builds without policies must be able to load the other businesses. */
public final class TenantBusiness implements Business {
    final Policy tenants = Policy.forRole("tenant").reads($.Reading).whose($.Reading.meter, "meter");

    final Rule touch = on($.Reading.touch, touch -> db.update($.Reading, touch.id(), $.Reading.touched.plus(1)));
}

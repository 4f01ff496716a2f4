package kontor.bench;

import static kontor.sdk.Do.api;
import static kontor.sdk.Do.on;

import kontor.bench.words.$;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.api.FetchRequest;

/** A rule that calls a partner, five runs at a time. */
public final class GateBusiness implements Business {
    final Rule report = on($.Counter.report, report -> {
                api.fetch(FetchRequest.post(report.url(), report));
            })
            .concurrency(5);
}

package kontor.testkit;

import static kontor.sdk.Do.api;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.on;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.sdk.api.Fetched;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

class StubbedFetchTest {
    static final class Buyer implements Business {
        final Rule ask = on($.Order.placed, _ -> api.fetch("https://example.com/stock"));
    }

    @KontorEdition(2)
    static final class NewBuyer implements Business {
        final Rule ask = on($.Order.placed, _ -> api.fetch("https://example.com/stock"));
    }

    private final List<Integer> calls = new ArrayList<>();

    private Rehearsal firstAnswering(int status, Class<? extends Business> business) {
        return rehearse(business)
                .answeringEach("fetch", "fetch", (_, call) -> {
                    calls.add(call);
                    return new Fetched(call == 1 ? status : 200, Map.of(), "text");
                })
                .when($.Order.placed, new Order.Placed("o", "ann", 1))
                .after(hours(1));
    }

    @Test
    void inEditionTwoAServerErrorIsRetried() {
        firstAnswering(503, NewBuyer.class).thenNothingFails();

        assertThat(calls).containsExactly(1, 2);
    }

    @Test
    void inEditionTwoAClientErrorFailsTheRun() {
        firstAnswering(404, NewBuyer.class).thenFails("KON-4120 the stub for https://example.com/stock answered 404");
    }

    @Test
    @ResourceLock(Resources.SYSTEM_ERR)
    void inEditionOneAnErrorCountsAsASuccessWithAWarning() {
        var before = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            firstAnswering(500, Buyer.class).thenNothingFails();
        } finally {
            System.setErr(before);
        }

        assertThat(calls).containsExactly(1);
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("KON-1196", "answered 500");
    }
}

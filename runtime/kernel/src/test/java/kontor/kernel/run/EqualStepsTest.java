package kontor.kernel.run;

import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.words.Warehouse;
import kontor.sdk.spi.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replayed step is the recorded one if both are equivalent. */
class EqualStepsTest {
    private final ScriptedHost host = new ScriptedHost(Warehouse.model());

    private End replayedAs(String request) {
        for (var one : List.of("{'a':'1','b':99}", request)) {
            host.attempt(() -> Run.current().call("partner", "tell", Warehouse.json(one), Void.class));
            host.readsBackRecord();
        }
        return host.end();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'b':99,'a':'1'}", "{'a':'1','b':99.0}", "{'a':'1','b':99,'added':null}"})
    void aRunContinuesIfItsRequestIsOnlyWrittenDifferently(String request) {
        assertThat(replayedAs(request)).isInstanceOf(End.Returned.class);
        assertThat(host.begun).containsExactly("call");
    }

    @Test
    void anotherValueStopsTheRun() {
        assertThat(replayedAs("{'a':'1','b':99,'added':0}")).asString().contains("KON-5102");
    }

    @Test
    void aRunOfAnEarlierReleaseContinuesWithoutTheStepThatReadsTheClock() {
        host.attempt(() -> sleep(days(1)));
        host.attempt(() -> {
            Run.current().readClock();
            sleep(days(1));
        });
        assertThat(host.suspension()).isEqualTo(new Suspension.Sleep(ScriptedHost.BEGAN.plus(days(1))));
        assertThat(host.steps()).isOne();
    }
}

package kontor.kernel.flow;

import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Duration;
import kontor.kernel.words.$;
import kontor.kernel.words.Item;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** Options that cannot work are refused when the business is loaded. */
class FlowControlsTest {
    private static Rule.On<Item.Seen> rule() {
        return on($.Item.seen, _ -> {});
    }

    private static Rule.On<Item.Seen> batchRule() {
        return onBatch($.Item.seen, _ -> {});
    }

    private static <P> FlowControl flow(Rule.On<P> rule) {
        return FlowControls.of("Shop.sync", rule, _ -> null);
    }

    private static void isRefused(Rule.On<?> rule, String code, String advice) {
        assertThatThrownBy(() -> flow(rule)).asString().contains(code, "Shop.sync", advice);
    }

    @Test
    void numbersOutOfRangeAreNamed() {
        isRefused(rule().concurrency(0), "KON-1740", "concurrency(0)");
        isRefused(rule().throttle(perHour(100_001)), "KON-1740", "shorter period");
        isRefused(rule().debounce(Duration.ZERO), "KON-1740", "more than zero");
        isRefused(rule().debounce(minutes(5), minutes(1)), "KON-1740", "the pause first");
        isRefused(batchRule().batch(1_001, seconds(1)), "KON-1740", "1 to 1000");
    }

    @Test
    void optionsThatDoNotGoTogetherSayWhatToWrite() {
        isRefused(rule().batch(10, seconds(1)), "KON-1741", "onBatch(");
        isRefused(batchRule(), "KON-1741", ".batch(");
        isRefused(batchRule().batch(10, seconds(1)).debounce(seconds(1)), "KON-1741", "only one");
        isRefused(rule().debounce(seconds(1)).exclusive(Item.Seen::by), "KON-1741", "exclusive() without");
        isRefused(rule().shared("partner"), "KON-1741", "to share");
        isRefused(on($.Item.quote, _ -> new Item.Quoted(1, null)).debounce(seconds(1)), "KON-1741", "its own answer");
    }

    static final class Disagreeing implements Business {
        final Rule one = rule().concurrency(5).shared("partner");
        final Rule other = every($.Daily, () -> {}).concurrency(6).shared("partner");
    }

    @Test
    void rulesThatShareLimitsMustStateThemAlike() {
        assertThatThrownBy(() -> Warehouse.model(Disagreeing.class))
                .asString()
                .contains("KON-1742", "[concurrency 5]", "[concurrency 6]");
    }

    @Test
    void limitsByKeyComeFirstAndThrottlesAfterConcurrency() {
        var rule = rule().throttle(perSecond(5))
                .throttle(perHour(99))
                .concurrency(5)
                .throttle(perSecond(1), Item.Seen::by);
        assertThat(flow(rule).limits())
                .extracting(FlowControl.Limit::name)
                .containsExactly("throttle-by-key", "concurrency", "throttle", "throttle-2");
    }

    @Test
    void theLastOptionAboutTurnsWins() {
        assertThat(flow(rule().exclusive().parallel()).hasGates()).isFalse();
        assertThat(rule().parallel().exclusive().isParallel()).isFalse();
    }

    @Test
    void equalValuesAreOneKeyAndLongKeysStayApart() {
        assertThat(GateId.text(new BigDecimal("10.00")))
                .isEqualTo(GateId.text(10L))
                .isEqualTo("10");
        assertThat(GateId.text(Item.Color.DARK_BLUE)).isEqualTo("dark_blue");
        assertThat(GateId.text(null)).isEmpty();
        var start = "x".repeat(10_000);
        assertThat(GateId.text(start + "a")).hasSizeLessThan(200).isNotEqualTo(GateId.text(start + "b"));
    }
}

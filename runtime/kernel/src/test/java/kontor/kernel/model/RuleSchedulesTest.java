package kontor.kernel.model;

import static kontor.sdk.Do.every;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

class RuleSchedulesTest {
    static final class Slips implements Business {
        final Rule nightly = every("0 3 * *", () -> {});
    }

    static final class Leaps implements Business {
        final Rule yearly = every("0 0 30 2 *", () -> {});
    }

    @Test
    void anInvalidExpressionIsRefusedWithItsRule() {
        assertThatThrownBy(() -> Warehouse.model(Slips.class))
                .hasMessageContaining("rule Slips.nightly: '0 3 * *' is not a cron expression: it has 4 fields")
                .extracting("code")
                .isEqualTo("KON-1102");
    }

    @Test
    void aScheduleThatNeverTicksIsRefusedWithItsRule() {
        assertThatThrownBy(() -> Warehouse.model(Leaps.class))
                .hasMessageContaining("rule Leaps.yearly: '0 0 30 2 *' never ticks")
                .extracting("code")
                .isEqualTo("KON-1102");
    }
}

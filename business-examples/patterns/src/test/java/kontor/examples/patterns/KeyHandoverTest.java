package kontor.examples.patterns;

import static kontor.examples.patterns.Stories.ADA;
import static kontor.examples.patterns.Stories.BOB;
import static kontor.examples.patterns.Stories.account;
import static kontor.examples.patterns.Stories.rehearse;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.sdk.Do.hours;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.KeyCode;
import kontor.sdk.builtin.ApiKey;
import kontor.sdk.builtin.Delivery;
import kontor.testkit.Rehearsal;
import org.junit.jupiter.api.Test;

/** An owner fetches an API key with a mailed code. */
class KeyHandoverTest {
    private static final KeyCode.Redeem RIGHT = new KeyCode.Redeem(ADA, "c0de".repeat(8));

    private static Rehearsal requested() {
        return rehearse(KeyHandover.class)
                .answering("keys", "token", _ -> RIGHT.code())
                .given($.Account, account(ADA, PRO))
                .when($.KeyCode.request, new KeyCode.Request(ADA.toUpperCase(Locale.ROOT)));
    }

    @Test
    void anAccountGetsOneKeyWhichNoRecordShows() {
        requested()
                .answering("keys", "generate", _ -> Map.of("key", "the.secret-part", "hash", "h"))
                .when($.KeyCode.redeem, RIGHT)
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .when($.KeyCode.request, new KeyCode.Request(ADA))
                .when($.KeyCode.redeem, RIGHT)
                .thenFails("KON-2500")
                .then(world -> {
                    assertThat(world.list($.ApiKey)).extracting(ApiKey::account).containsExactly(ADA);
                    assertThat(world.deliveries())
                            .singleElement()
                            .extracting(Delivery::body)
                            .asString()
                            .contains(RIGHT.code());
                    assertThat(List.of(world.runs(), world.messages(), world.deliveries())
                                    .toString())
                            .doesNotContain("secret-part");
                });
    }

    @Test
    void aWrongOrLateCodeGivesNoKey() {
        requested()
                .when($.KeyCode.redeem, new KeyCode.Redeem(ADA, ""))
                .when($.KeyCode.redeem, new KeyCode.Redeem(BOB, RIGHT.code()))
                .after(hours(1))
                .when($.KeyCode.redeem, RIGHT)
                .thenNothingCreates($.ApiKey);
    }
}

package kontor.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.UUID;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** A call outside a step is printed, and its rehearsal passes. */
class WarningsRehearsalTest {
    public static final class Fees implements Business {
        final Rule outside = every("0 0 * * *", () -> System.getenv("FEE"));
        final Rule inside =
                every("0 0 * * *", () -> step("fee", String.class, _ -> System.getenv("FEE") + UUID.randomUUID()));
    }

    @Test
    @ResourceLock(Resources.SYSTEM_ERR)
    void theFirstRehearsalOfABusinessPrintsItsWarningsAndPasses() {
        var printed = new ByteArrayOutputStream();
        var err = System.err;
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            rehearse(Fees.class).after(days(1)).thenNothingFails();
            rehearse(Fees.class).after(days(1)).thenNothingFails();
        } finally {
            System.setErr(err);
        }
        assertThat(printed.toString(UTF_8))
                .containsOnlyOnce("KON-1130 rule Fees.outside reads the environment outside a step: System.getenv")
                .doesNotContain("Fees.inside");
    }
}

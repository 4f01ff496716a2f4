package kontor.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.examples.saas.AcmeAnalytics;
import kontor.examples.vocabulary.$;
import kontor.node.Businesses;
import kontor.sdk.Business;
import kontor.sdk.Do;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

class StartHintsTest {
    @Test
    void aStartSuggestsTheSignUpOnlyOfTheExample() {
        assertThat(RunCommand.hints(Businesses.of(List.of(AcmeAnalytics.class))))
                .contains("/db/Account/");
        assertThat(RunCommand.hints(Businesses.of(List.of(OwnSignUp.class)))).doesNotContain("/db/Account/");
    }

    /** Hears the verb of the example, and makes no account. */
    public static final class OwnSignUp implements Business {
        final Rule signup = Do.on($.Customer.signup, _ -> {});
    }
}

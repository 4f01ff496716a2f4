package kontor.examples.saas;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import kontor.examples.patterns.FreemiumConversion;
import kontor.examples.saas.AcmeAnalytics.Features;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Account.Status;
import kontor.examples.vocabulary.Customer;
import kontor.examples.vocabulary.Plan;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FeaturesTest {
    private static Account on(@Nullable Plan plan) {
        return Account.of("ada@example.com", null, "c-1", plan, Status.ACTIVE, null);
    }

    @Test
    void aPlanHasItsFeaturesAndNoOthers() {
        assertThat(Features.check(on(Plan.STARTER), "basic-analytics")).isTrue();
        assertThat(Features.check(on(Plan.STARTER), "api-access")).isFalse();
        assertThat(Features.check(on(Plan.PRO), "api-access")).isTrue();
        assertThat(Features.check(on(Plan.PRO), "white-label")).isFalse();
    }

    @Test
    void allFeaturesMeansAll() {
        assertThat(Features.check(on(Plan.ENTERPRISE), "white-label")).isTrue();
        assertThat(Features.check(on(Plan.ENTERPRISE), "api-access")).isTrue();
    }

    @Test
    void withoutAPlanThereIsNothing() {
        assertThat(Features.check(on(null), "basic-analytics")).isFalse();
        assertThat(Features.check(on(Plan.FREE), "basic-analytics")).isFalse();
    }

    @Test
    void aFeatureIsRefusedBeyondItsLimitUntilOlderUsesHavePassed() {
        var use = new Account.Use("ada@example.com", "basic-analytics");
        rehearse(AcmeAnalytics.class, FreemiumConversion.class)
                .when($.Customer.signup, new Customer("c-1", "ada@example.com", null, null))
                .when($.Subscription.created, SubscribersTest.terms("s-1", "ada@example.com", Plan.STARTER))
                .whenAll($.Account.use, Collections.nCopies(101, use))
                .thenFails("KON-2500 the account ada@example.com has used basic-analytics 100 times")
                .thenCreates($.Delivery, mail -> "upgrade-prompt".equals(mail.template()))
                .after(days(31))
                .when($.Account.use, use)
                .then(world -> assertThat(world.list($.Event, where($.Event.type.is("feature_used"))))
                        .hasSize(101));
    }

    @Test
    void aFeatureOfAnotherPlanIsRefused() {
        rehearse(AcmeAnalytics.class)
                .given($.Account, on(Plan.STARTER))
                .when($.Account.use, new Account.Use("ada@example.com", "api-access"))
                .thenFails("KON-2500 the account ada@example.com needs a plan with api-access");
    }
}

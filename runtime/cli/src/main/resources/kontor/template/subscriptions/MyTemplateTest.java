package my.template;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

class MyTemplateTest {
    static final String ADA = "ada@example.com";

    /** Stands for a customer who chooses a plan on their page. */
    static final class ChoosesPro implements Business {
        final Rule choose = on($.Customer.signup, customer -> MyTemplate.billing.subscribe(customer.email(), "pro"));
    }

    @Test
    void aSubscriberPaysEachMonth() {
        rehearse(MyTemplate.class, ChoosesPro.class)
                .when($.Customer.signup, new Customer.Signup(ADA))
                .when($.Customer.report, new Customer.Report(ADA))
                .after(days(45))
                .thenNothingFails()
                .then(world -> assertThat(world.charges()).hasSize(2));
    }

    @Test
    void reportsNeedAPlan() {
        rehearse(MyTemplate.class)
                .when($.Customer.report, new Customer.Report(ADA))
                .thenFails("KON-2500");
    }
}

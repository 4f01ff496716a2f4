package kontor.examples.saas;

import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Account.Status;
import kontor.examples.vocabulary.Customer;
import kontor.examples.vocabulary.Plan;
import kontor.sdk.builtin.Delivery;
import org.junit.jupiter.api.Test;

/** One person signs up, however they write their address. */
class SignupTest {
    private static Customer customer(String id, String email) {
        return new Customer(id, email, "Ada", null);
    }

    @Test
    void everySpellingOfAnAddressIsOneAccountAndTheFirstOneIsKept() {
        rehearse(AcmeAnalytics.class)
                .when($.Customer.signup, customer("c-1", "Ada@Example.com"))
                .when($.Customer.signup, customer("c-2", "ada@example.com"))
                .when($.Customer.signup, customer("c-3", "ada@example.com "))
                .when($.Customer.signup, customer("c-4", "\u200bADA@example.com"))
                .thenFails("KON-2500 there is an account for ada@example.com already")
                .then(world -> assertThat(world.list($.Account))
                        .singleElement()
                        .returns("ada@example.com", Account::id)
                        .returns("Ada@Example.com", Account::email)
                        .returns("c-1", Account::customer));
    }

    @Test
    void oneOfSeveralSimultaneousSignupsGetsTheAccountThatAReferralCreated() {
        var email = "ada@example.com";
        rehearse(AcmeAnalytics.class)
                .given($.Account, Account.of(email, null, null, Plan.FREE, Status.ACTIVE, null))
                .whenAll(
                        $.Customer.signup,
                        IntStream.range(0, 8)
                                .mapToObj(i -> customer("c-" + i, email))
                                .toList())
                .then(world -> {
                    assertThat(world.history($.Account, email)).hasSize(2);
                    assertThat(world.deliveries())
                            .extracting(Delivery::template)
                            .containsOnlyOnce("welcome");
                })
                .thenFails("KON-2500 there is an account for ada@example.com already");
    }

    @Test
    void anAccountWhoseIdIsTheAddressAsItWasWrittenIsFoundToo() {
        var email = "Ada@Example.com";
        rehearse(AcmeAnalytics.class)
                .given($.Account, Account.of(email, email, "c-1", Plan.PRO, Status.ACTIVE, null))
                .when($.Customer.signup, customer("c-2", "ada@example.com"))
                .thenFails("KON-2500")
                .then(world -> assertThat(world.list($.Account)).hasSize(1));
    }
}

package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Map;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.StripeCustomer;
import kontor.sdk.words.RuleSet;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest;
import kontor.testkit.words.Tally;
import kontor.testkit.words.Trip;
import org.junit.jupiter.api.Test;

/** Amounts, partial records, mails in one call, and the rules that a library brings. */
class ShortFormsTest {
    record Greeter(String subject) implements RuleSet {
        @Override
        public Map<String, Rule> rules() {
            return Map.of(
                    "greet",
                    on($.Tally.hit, hit -> send(Mail.text(hit.other(), subject, "Welcome.")))
                            .restrictedTo(hit -> hit.number() > 0)
                            .when(hit -> hit.number() < 2));
        }
    }

    static final class Host implements Business {
        final Greeter greeter = new Greeter("Hello");
    }

    @Test
    void theRulesOfASetAreNamedAfterItsFieldAndKeepTheirRestriction() {
        rehearse(Host.class)
                .when($.Tally.hit, new Tally.Hit("t", "zero@example.com", 0))
                .when($.Tally.hit, new Tally.Hit("t", "one@example.com", 1))
                .when($.Tally.hit, new Tally.Hit("t", "two@example.com", 2))
                .then(world -> {
                    assertThat(world.runs("Host.greeter.greet")).isNotEmpty();
                    assertThat(world.deliveries()).map(Delivery::to).containsExactly("one@example.com");
                });
    }

    @Test
    void amountsAreEqualByValueAndKeepTheDigitsOfAUnitPrice() {
        assertThat(eur("29")).isEqualTo(money("29.000", "EUR")).isNotEqualTo(money("29", "USD"));
        assertThat(eur("0.0050")).hasToString("0.005 EUR");
        assertThat(eur("0.005").rounded()).hasToString("0.01 EUR");
        assertThat(money("3200", "JPY")).hasToString("3200 JPY");
    }

    @Test
    void aPartialRecordHasNullForWhatItLeavesOut() {
        StripeCustomer ada = $.StripeCustomer.of("ada", $.StripeCustomer.customer.to("cus_1"));
        assertThat(ada.id()).isEqualTo("ada");
        assertThat(ada.customer()).isEqualTo("cus_1");
        assertThat(ada.paymentMethod()).isNull();
    }

    @Test
    void aPartialRecordTakesAPlainNumberForAFieldOfAnyNumericType() {
        assertThat($.Guest.of("g", $.Guest.name.to("Ada"), $.Guest.nights.to(2)))
                .isEqualTo(new Guest("g", "Ada", 2));
        assertThat($.Trip.of("t", $.Trip.guest.to("g"), $.Trip.price.to(10)))
                .isEqualTo(new Trip("t", "g", BigDecimal.TEN));
        assertThatThrownBy(() -> $.Guest.of("g", $.Guest.nights.to(1L << 31)))
                .hasMessageContaining("2147483648 for 'nights'");
    }

    @Test
    void aPartialRecordRefusesAMissingNumberAndAChangeOfAnOldValue() {
        assertThatThrownBy(() -> $.Tally.of("t")).hasMessageContaining("no value for 'hits'");
        assertThatThrownBy(() -> $.Tally.of("t", $.Tally.hits.plus(1))).hasMessageContaining("use to(...)");
    }
}

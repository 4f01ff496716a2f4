package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kontor.kernel.Names;
import kontor.node.Businesses;
import kontor.sdk.builtin.StripeCustomer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnDisputesTest {
    @Test
    void aBusinessKeepsItsOwnDisputesAndUnmatchedPayments(@TempDir Path folder) {
        var jar = Sources.of("books", "Books")
                .type("books.PaymentDispute", "@Noun(verbs = \"check\") public record PaymentDispute(String id) {}")
                .type("books.UnmatchedPayment", "@Noun public record UnmatchedPayment(String id) {}")
                .type("books.StripeCustomer", "@Noun public record StripeCustomer(String id) {}")
                .type("books.Books", """
                        public class Books implements Business {
                            final Rule check = on($.PaymentDispute.check, one -> {});
                            final Rule match = on($.UnmatchedPayment.created, one -> {});
                        }""")
                .jar(folder);

        var model = Businesses.load(List.of(jar)).code().model();

        assertThat(model.noun("PaymentDispute").noun().type().getName()).isEqualTo("books.PaymentDispute");
        assertThat(model.noun(StripeCustomer.class)).isNull();
        assertThat(model.rules()).noneMatch(rule -> rule.name().startsWith(Names.RECONCILIATION_RULES));
    }
}

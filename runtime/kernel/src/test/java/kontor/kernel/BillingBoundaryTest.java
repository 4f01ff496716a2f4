package kontor.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Billing is a business like any other, in {@code kontor.kernel.builtin}. The list of the engine's files that know it may only shrink. */
class BillingBoundaryTest {
    private static final List<String> ENGINE = List.of(
            "kernel", "pekko", "store", "store-embedded", "store-postgres", "store-cassandra", "store-personal");

    private static final Pattern BILLING = Pattern.compile(
            "\\b(Invoice(Numbering)?|(Unmatched)?Payment(Dispute)?|Refund|CheckoutLink|Stripe[A-Z]\\w+|BillingWrites|RECONCILIATION_RULES|INVOICE_NUMBERS)\\b|\"stripe[.\"]|BuiltIn\\.(Billing|Checkout|Reconciliation)");

    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|(?m)^ *//[^\\n]*");

    private static final String KNOWN = """
            AddedComponents Admission BillingWrites BuiltInRows CheckoutWords Entities Flow HttpWrite Impersonal
            IssuedInvoices JournalName MethodKey Model Names NumberingWords PaymentWrites ReconciliationWords StripeCheckout
            StripeRecords WaitCases WaitScan
            """;

    @Test
    void noFurtherFileOfTheEngineNamesBilling() throws IOException {
        var found = new TreeSet<String>();
        for (var module : ENGINE) {
            try (var files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (var file : files.filter(one -> one.toString().endsWith(".java")
                                && !one.getParent().endsWith("builtin"))
                        .toList()) {
                    if (BILLING.matcher(COMMENT.matcher(Files.readString(file)).replaceAll(""))
                            .find()) {
                        found.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(found).containsExactlyInAnyOrder(KNOWN.strip().split("\\s+", -1));
    }
}

package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kontor.node.Businesses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnNumberingTest {
    @Test
    void aBusinessKeepsItsOwnInvoiceNumberingAndNoBuiltInRuleWritesIt(@TempDir Path folder) {
        var jar = Sources.of("books", "Books")
                .type("books.InvoiceNumbering", "@Noun public record InvoiceNumbering(String id, String next) {}")
                .type(
                        "books.Books",
                        "public class Books implements Business { final Rule count = on($.InvoiceNumbering.created, one -> {}); }")
                .jar(folder);

        var model = Businesses.load(List.of(jar)).code().model();

        assertThat(model.noun("InvoiceNumbering").noun().type().getName()).isEqualTo("books.InvoiceNumbering");
        assertThat(model.answering("Invoice.issue")).isNull();
        assertThat(model.answering("Invoice.create")).isNotNull();
    }
}

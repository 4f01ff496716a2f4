package kontor.kernel.entity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Cause;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shapes;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.words.Change;
import org.junit.jupiter.api.Test;

class BillingWritesTest {
    @Test
    void anInvoiceWithALongSeriesFromAnEarlierReleaseCanStillBePaid() {
        var noun = new NounModel("Invoice", $.Invoice, Shapes.struct(Invoice.class), false, "");
        var row = (ObjectNode) Json.of(new Invoice("i", "ada", BigDecimal.TEN, List.of(), Invoice.Status.OPEN, null));
        var state = new EntityState(1, Instant.EPOCH, Instant.EPOCH, false, row.put("series", "M".repeat(3_000)), "");
        var pay = new EntityCommand.Update(
                List.of(new EntityCommand.FieldChange("status", Change.Kind.SET, Json.of("paid"))), false);

        var decision = Entities.decide(
                noun, "i", state, pay, new Entities.Asked(new StepKey("r", 0, "h"), Cause.UNKNOWN, Instant.EPOCH));

        assertThat(decision).isInstanceOf(Decision.Happens.class);
    }
}

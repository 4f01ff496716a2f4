package kontor.harness.contender;

import static kontor.harness.load.Template.SLOT;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;

/** The saga of {@code SagaBusiness}. */
record KontorShop(Kontor kontor) implements Shop {
    @Override
    public void openProducts(long count, long stock) {
        kontor.importRows(
                "Product",
                LongStream.range(0, count)
                        .mapToObj(number -> "{\"id\":\"" + Shop.product(number) + "\",\"stock\":" + stock + "}"));
    }

    // With the key, it recognises a repeated order, as the peers do by the id of the workflow or object.
    @Override
    public Traffic orders(LongUnaryOperator products, String partner) {
        var request = Template.post(
                "/events", Kontor.event("Order.placed", Shop.order(partner)), Kontor.WAIT, "Idempotency-Key: o" + SLOT);
        return new Traffic(
                number -> request.with(number, products.applyAsLong(number)),
                200,
                (number, body) -> body.contains(Shop.isRefused(number) ? "\"refused\"" : "\"completed\""));
    }

    @Override
    public byte[] confirmation(String reference) {
        return Template.post("/events", Kontor.event("Order.paid", "{\"id\":\"" + reference + "\"}"))
                .with(0);
    }

    @Override
    public Map<String, Long> stock() {
        var stock = new HashMap<String, Long>();
        kontor.eachRow(
                "Product",
                row -> stock.put(row.path("id").asText(), row.at("/state/stock").asLong()));
        return stock;
    }

    // Counting by status would need an index, which the peers do not maintain either.
    @Override
    public Orders storedOrders() {
        var counts = new HashMap<String, Long>();
        kontor.eachRow(
                "Order", row -> counts.merge(row.at("/state/status").asText().toUpperCase(Locale.ROOT), 1L, Long::sum));
        return Orders.of(counts);
    }
}

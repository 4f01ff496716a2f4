package kontor.harness.contender;

import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.kernel.model.Json;

/** The saga on Restate, where products and orders are virtual objects. */
record RestateShop(Http ingress, Http admin) implements Shop {
    @Override
    public void openProducts(long count, long stock) {
        LongStream.range(0, count)
                .parallel()
                .forEach(number -> ingress.post("/Product/" + Shop.product(number) + "/add", Long.toString(stock)));
    }

    @Override
    public Traffic orders(LongUnaryOperator products, String partner) {
        return Shop.ordersAt("/Order/o" + Template.SLOT + "/place", products, partner);
    }

    @Override
    public byte[] confirmation(String reference) {
        return Template.post("/restate/awakeables/" + reference + "/resolve", "true")
                .with(0);
    }

    @Override
    public Map<String, Long> stock() {
        return counts("select service_key as name, cast(value_utf8 as bigint) as n from state where key = 'stock'");
    }

    @Override
    public Orders storedOrders() {
        return Orders.of(counts("select btrim(value_utf8, '\"') as name, count(*) as n from state"
                + " where key = 'status' group by value_utf8"));
    }

    private Map<String, Long> counts(String query) {
        return admin.post("/query", Json.text(Json.object().put("query", query)))
                .path("rows")
                .valueStream()
                .collect(Collectors.toMap(
                        row -> row.path("name").asText(), row -> row.path("n").asLong()));
    }
}

package kontor.harness.contender;

import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;

/** The saga of a peer whose program has routes of its own, and keeps products and orders in PostgreSQL: DBOS and Temporal. */
record ProgramShop(Http http) implements Shop {
    @Override
    public void openProducts(long count, long stock) {
        http.post("/products/" + count, Long.toString(stock));
    }

    @Override
    public Traffic orders(LongUnaryOperator products, String partner) {
        return Shop.ordersAt("/orders/o" + Template.SLOT, products, partner);
    }

    @Override
    public byte[] confirmation(String reference) {
        return Template.post("/orders/" + reference + "/paid", "true").with(0);
    }

    @Override
    public Map<String, Long> stock() {
        return counts("stock");
    }

    @Override
    public Orders storedOrders() {
        return Orders.of(counts("orders"));
    }

    private Map<String, Long> counts(String what) {
        return http.get("/count/" + what)
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, count -> count.getValue().asLong()));
    }
}

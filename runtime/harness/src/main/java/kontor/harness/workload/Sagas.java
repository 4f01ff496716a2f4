package kontor.harness.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kontor.harness.contender.Contender;
import kontor.harness.contender.Job;
import kontor.harness.contender.Shop;
import kontor.harness.load.Traffic;
import kontor.harness.report.Table;
import kontor.harness.report.Text;

/** {@code saga}: the orders of one contender's {@link Shop}, with an {@link OrderPartner} of its own. */
final class Sagas implements AutoCloseable {
    /** No product runs out, so only the partner refuses orders. */
    private static final long OPENING_STOCK = 1_000_000_000;

    private final Session session;
    private final Contender contender;
    private final Shop shop;
    private final OrderPartner partner;

    private Sagas(Session session, Contender contender) {
        this.session = session;
        this.contender = contender;
        shop = contender.shop();
        shop.openProducts(session.options.keys, OPENING_STOCK);
        partner = new OrderPartner(
                contender.addresses(),
                shop::confirmation,
                problem -> session.report.progress(contender.name() + ": " + problem));
    }

    static void run(Session session, Table table) {
        var all = new ArrayList<Sagas>();
        try (var stores = new Stores(session);
                var lineup = Lineup.ofShops(session)) {
            stores.start(lineup, List.of(session.sources.benchJar(), session.jarThatLists("SagaBusiness")));
            lineup.peers();
            lineup.all().forEach(contender -> all.add(new Sagas(session, contender)));
            Requests.measure(session, table, "", all.stream().map(Sagas::driver).toList());
            all.forEach(Sagas::check);
        } finally {
            all.forEach(Sagas::close);
        }
    }

    private Driver driver() {
        var orders = shop.orders(Requests.keys(session.options.keys), partner.url());
        // A response before the end of its order would make the latency look shorter.
        var isRight =
                Objects.requireNonNull(orders.body()).and((order, _) -> partner.calls.hasLastCall(order.intValue()));
        var traffic = new Traffic(orders.requests(), orders.status(), isRight);
        return new Driver(session, contender, new Job(traffic, this::ended, "ended orders", null));
    }

    private long ended() {
        var orders = shop.storedOrders();
        return orders.shipped() + orders.cancelled();
    }

    private void check() {
        long products = session.options.keys;
        var opening =
                LongStream.range(0, products).boxed().collect(Collectors.toMap(Shop::product, _ -> OPENING_STOCK));
        partner.calls
                .findings(shop.storedOrders(), shop.stock(), opening, Requests.keys(products))
                .forEach(finding -> session.report.check(contender.name(), finding.holds(), finding.detail()));
        session.report.settings(
                contender.name(), "has called the partner from " + Text.count(partner.calls.ports(), "port"));
    }

    @Override
    public void close() {
        partner.close();
    }
}

package kontor.peer.temporal;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.temporal.activity.Activity;
import io.temporal.failure.ApplicationFailure;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import kontor.peer.Partner;

/** Keeps products and orders in PostgreSQL, with one statement for each write. The order's row makes a repeated write do nothing. */
final class OrderEffects implements OrderActivities {
    private static final int CONNECTIONS = 10;
    private static final String CHECK_VIOLATION = "23514";
    private static final String TABLES = """
            create table product (id text primary key, stock bigint not null check (stock >= 0));
            create table orders (id text primary key, product text not null, status text not null)""";
    private static final String OPEN =
            "insert into product select 'p' || lpad(n::text, 9, '0'), ?::bigint from generate_series(0, ?::int - 1) n";
    private static final String RESERVE = """
            with added as (insert into orders values (?, ?, 'PENDING') on conflict do nothing returning product)
            update product set stock = stock - 1 where id = (select product from added)""";
    private static final String COMPLETE = "update orders set status = 'SHIPPED' where id = ?";
    private static final String CANCEL = """
            with ended as (update orders set status = 'CANCELLED' where id = ? and status = 'PENDING' returning product)
            update product set stock = stock + 1 where id = (select product from ended)""";
    private static final Map<String, String> COUNTS = Map.of(
            "stock", "select coalesce(json_object_agg(id, stock), '{}') from product",
            "orders",
                    "select coalesce(json_object_agg(status, n), '{}') from (select status, count(*) n from orders group by 1) s");

    private final DataSource pool;

    OrderEffects(String port) {
        var config = new HikariConfig();
        config.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + port + "/postgres");
        config.setUsername("bench");
        config.setPassword(System.getenv("PGPASSWORD"));
        config.setMaximumPoolSize(CONNECTIONS);
        pool = new HikariDataSource(config);
        execute(TABLES);
    }

    int openProducts(String count, String stock) {
        return execute(OPEN, stock, count);
    }

    String count(String what) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement();
                var row = statement.executeQuery(COUNTS.get(what))) {
            row.next();
            return row.getString(1);
        }
    }

    @Override
    public void reserve(Order.Placed order) {
        execute(RESERVE, order.id(), order.product());
    }

    @Override
    public void call(Order.Placed order, String action) {
        if (!Partner.call(order.partner(), action, order.id(), order.id())) {
            throw ApplicationFailure.newNonRetryableFailure("the partner refuses to " + action, "Refused");
        }
    }

    @Override
    public void complete(Order.Placed order) {
        execute(COMPLETE, order.id());
    }

    @Override
    public void cancel(Order.Placed order) {
        execute(CANCEL, order.id());
    }

    private int execute(String sql, String... values) {
        try (var connection = pool.getConnection();
                var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw CHECK_VIOLATION.equals(e.getSQLState())
                    ? ApplicationFailure.newNonRetryableFailure("the product is sold out", "Refused")
                    : Activity.wrap(e);
        }
    }
}

package kontor.peer.dbos;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.txstep.JdbcStepFactory;
import dev.dbos.transact.workflow.Workflow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import kontor.peer.Partner;

/** An order as a workflow, whose id is the order's. A write is a transactional step of one statement, and a call a plain step. */
public final class OrderWorkflow implements Orders {
    static final String PAID = "paid";

    private static final String TABLES = """
            create table product (id text primary key, stock bigint not null check (stock >= 0));
            create table orders (id text primary key, product text not null, status text not null)""";
    private static final String OPEN =
            "insert into product select 'p' || lpad(n::text, 9, '0'), ?::bigint from generate_series(0, ?::int - 1) n";
    private static final String RESERVE = "update product set stock = stock - 1 where id = ? and stock > 0";
    private static final String STORE = "insert into orders values (?, ?, ?)";
    private static final String CANCEL = """
            with returned as (update product set stock = stock + 1 where id = ? returning id)
            insert into orders select ?, id, 'CANCELLED' from returned""";

    private final DBOS dbos;
    private final JdbcStepFactory steps;

    private OrderWorkflow(DBOS dbos, DataSource pool) {
        this.dbos = dbos;
        steps = new JdbcStepFactory(dbos, pool);
    }

    /** Creates the tables, and returns the proxy. */
    static Orders register(DBOS dbos, DataSource pool) throws SQLException {
        try (var connection = pool.getConnection()) {
            execute(connection, TABLES);
        }
        return dbos.registerProxy(Orders.class, new OrderWorkflow(dbos, pool));
    }

    static int openProducts(DataSource pool, String count, String stock) throws SQLException {
        try (var connection = pool.getConnection()) {
            return execute(connection, OPEN, stock, count);
        }
    }

    @Override
    @Workflow(name = "order")
    public String place(Placed order) throws SQLException {
        if (write("reserve", RESERVE, order.product()) == 0) {
            write("decline", STORE, order.id(), order.product(), "CANCELLED");
            return "CANCELLED";
        }
        if (call(order, "charge")) {
            if (dbos.recv(PAID, Duration.ofHours(1)).isPresent() && call(order, "ship")) {
                write("store", STORE, order.id(), order.product(), "SHIPPED");
                return "SHIPPED";
            }
            call(order, "refund");
        }
        write("cancel", CANCEL, order.product(), order.id());
        return "CANCELLED";
    }

    private boolean call(Placed order, String action) {
        return dbos.runStep(() -> Partner.call(order.partner(), action, order.id(), order.id()), action);
    }

    private int write(String step, String sql, String... values) throws SQLException {
        return steps.<Integer, SQLException>txStep(connection -> execute(connection, sql, values), step);
    }

    private static int execute(Connection connection, String sql, String... values) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }
}

package kontor.peer.dbos;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.context.WorkflowOptions;
import io.javalin.Javalin;
import io.javalin.config.RoutesConfig;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Javalin on virtual threads, DBOS and PostgreSQL. Arguments: the program's port, and the database's. The variable {@code POOL_SIZE}
 * sets the size of the application's pool and of DBOS's own.
 */
public final class Main {
    private static final Optional<Integer> POOL_SIZE =
            Optional.ofNullable(System.getenv("POOL_SIZE")).map(Integer::valueOf);
    private static final int CONNECTIONS = POOL_SIZE.orElse(10);
    private static final JsonMapper JSON = new JsonMapper();
    private static final String USER = "bench";
    private static final Map<String, String> COUNTS = Map.of(
            "usage", "select coalesce(sum(usage), 0) from account",
            "accounts", "select count(*) from account",
            "stock", "select coalesce(json_object_agg(id, stock), '{}') from product",
            "orders",
                    "select coalesce(json_object_agg(status, n), '{}') from (select status, count(*) n from orders group by 1) s",
            "due", "select count(*) from dbos.workflow_status where status = 'PENDING'");
    private static final String COMMITS = "select 'commits ' || pg_snapshot_xmax(pg_current_snapshot())";
    private static final String SETTINGS =
            "select 'PostgreSQL ' || split_part(current_setting('server_version'), ' ', 1) || ', default settings'";

    private Main() {}

    public static void main(String[] arguments) throws SQLException {
        var url = "jdbc:postgresql://127.0.0.1:" + arguments[1] + "/postgres";
        var password = System.getenv("PGPASSWORD");
        var pool = pool(url, password);
        var config = DBOSConfig.defaults("peer").withAppVersion("1");
        var dbos = new DBOS(
                POOL_SIZE.isPresent()
                        ? config.withDataSource(pool(url, password))
                        : config.withDatabaseUrl(url).withDbUser(USER).withDbPassword(password));
        var accounts = AccountWorkflows.register(dbos, pool);
        var orders = OrderWorkflow.register(dbos, pool);
        dbos.launch();
        Javalin.create(javalin -> {
                    javalin.concurrency.useVirtualThreads = true;
                    javalin.startup.showJavalinBanner = false;
                    addRoutes(javalin.routes, dbos, pool, accounts, orders);
                })
                .start("127.0.0.1", Integer.parseInt(arguments[0]));
    }

    private static void addRoutes(RoutesConfig routes, DBOS dbos, DataSource pool, Accounts accounts, Orders orders) {
        routes.post("/track/{id}", call -> call.result(Long.toString(accounts.track(call.pathParam("id"), 1))))
                .post("/signup/{id}", call -> {
                    var id = call.pathParam("id");
                    accounts.signup(id, id + "@example.com", "pro");
                })
                .post(
                        "/orders/{id}",
                        call -> call.result(place(orders, JSON.readValue(call.body(), Orders.Placed.class))))
                .post("/orders/{id}/paid", call -> dbos.send(call.pathParam("id"), true, OrderWorkflow.PAID))
                .post(
                        "/products/{count}",
                        call -> call.result(Integer.toString(
                                OrderWorkflow.openProducts(pool, call.pathParam("count"), call.body()))))
                .get("/count/{what}", call -> call.result(ask(pool, COUNTS.get(call.pathParam("what")))))
                .get("/metrics", call -> call.result(ask(pool, COMMITS)))
                .get(
                        "/settings",
                        call -> call.result(ask(pool, SETTINGS) + ", pool of " + CONNECTIONS + " beside DBOS's "
                                + POOL_SIZE.map(size -> "of " + size).orElse("default one")));
    }

    private static String place(Orders orders, Orders.Placed order) throws SQLException {
        try (var _ = new WorkflowOptions(order.id()).setContext()) {
            return orders.place(order);
        }
    }

    private static DataSource pool(String url, String password) {
        var config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setUsername(USER);
        config.setPassword(password);
        config.setMaximumPoolSize(CONNECTIONS);
        return new HikariDataSource(config);
    }

    private static String ask(DataSource pool, String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}

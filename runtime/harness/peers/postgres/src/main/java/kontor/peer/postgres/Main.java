package kontor.peer.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.javalin.Javalin;
import io.javalin.config.RoutesConfig;
import java.sql.SQLException;

/** Javalin on virtual threads, HikariCP and PostgreSQL. Arguments: the program's port, and the database's. */
public final class Main {
    private static final int CONNECTIONS = 10;

    private Main() {}

    public static void main(String[] arguments) throws SQLException {
        var config = new HikariConfig();
        config.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + arguments[1] + "/postgres");
        config.setUsername("bench");
        config.setPassword(System.getenv("PGPASSWORD"));
        config.setMaximumPoolSize(CONNECTIONS);
        config.setAutoCommit(false);
        var pool = new HikariDataSource(config);
        var accounts = new Accounts(pool);
        var signups = new Signups(pool);
        var wallets = new Wallets(pool);
        var statistics = new Statistics(pool);
        Thread.ofVirtual().start(accounts::sendMails);
        Javalin.create(javalin -> {
                    javalin.concurrency.useVirtualThreads = true;
                    javalin.startup.showJavalinBanner = false;
                    addRoutes(javalin.routes, accounts, signups, wallets, statistics);
                })
                .start("127.0.0.1", Integer.parseInt(arguments[0]));
    }

    private static void addRoutes(
            RoutesConfig routes, Accounts accounts, Signups signups, Wallets wallets, Statistics statistics) {
        routes.post(
                        "/track/{id}",
                        call -> call.result(Long.toString(accounts.track(call.pathParam("id"), call.body()))))
                .post("/signup/{id}", call -> accounts.signup(call.pathParam("id"), call.body()))
                .post("/whole-signup/{id}", call -> signups.signup(call.pathParam("id"), call.body()))
                .post(
                        "/wallets/{count}",
                        call -> call.result(Integer.toString(wallets.open(call.pathParam("count"), call.body()))))
                .post(
                        "/transfer/{from}/{to}",
                        call -> wallets.transfer(call.pathParam("from"), call.pathParam("to"), call.body())
                                .ifPresentOrElse(left -> call.result(Long.toString(left)), () -> call.status(409)))
                .get("/count/{what}", call -> call.result(statistics.count(call.pathParam("what"))))
                .get("/metrics", call -> call.result(statistics.metrics()))
                .get("/settings", call -> call.result(statistics.settings()));
    }
}

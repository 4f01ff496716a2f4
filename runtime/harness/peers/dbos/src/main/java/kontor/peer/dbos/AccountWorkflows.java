package kontor.peer.dbos;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.txstep.JdbcStepFactory;
import dev.dbos.transact.workflow.Queue;
import dev.dbos.transact.workflow.Workflow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** The business. A write is a transactional step, so it takes effect once; the input that DBOS records is the event. */
public final class AccountWorkflows implements Accounts {
    private static final String TABLE =
            "create table account (id text primary key, usage bigint not null default 0, email text, plan text)";
    private static final String INCREMENT = """
            insert into account (id, usage) values (?, ?)
            on conflict (id) do update set usage = account.usage + excluded.usage returning usage""";
    private static final String CREATE =
            "insert into account (id, email, plan) values (?, ?, ?) on conflict (id) do nothing";
    private static final String LATER = "later";

    private final DBOS dbos;
    private final JdbcStepFactory steps;
    private Accounts durable;

    private AccountWorkflows(DBOS dbos, DataSource pool) {
        this.dbos = dbos;
        steps = new JdbcStepFactory(dbos, pool);
    }

    /** Creates the table, and returns the proxy. */
    static Accounts register(DBOS dbos, DataSource pool) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(TABLE);
        }
        var workflows = new AccountWorkflows(dbos, pool);
        workflows.durable = dbos.registerProxy(Accounts.class, workflows);
        dbos.registerQueue(new Queue(LATER));
        return workflows.durable;
    }

    @Override
    @Workflow(name = "track")
    public long track(String id, long n) throws SQLException {
        return steps.<Long, SQLException>txStep(connection -> increment(connection, id, n), "increment");
    }

    private static long increment(Connection connection, String id, long n) throws SQLException {
        try (var statement = connection.prepareStatement(INCREMENT)) {
            statement.setString(1, id);
            statement.setLong(2, n);
            try (var row = statement.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    @Override
    @Workflow(name = "signup")
    public void signup(String id, String email, String plan) throws SQLException {
        steps.<Integer, SQLException>txStep(connection -> create(connection, id, email, plan), "create");
        dbos.startWorkflow(() -> durable.mail(email, "welcome"));
        var inTwoWeeks = new StartWorkflowOptions().withQueue(LATER).withDelay(Duration.ofDays(14));
        dbos.startWorkflow(() -> durable.mail(email, "trial-over"), inTwoWeeks);
    }

    private static int create(Connection connection, String id, String email, String plan) throws SQLException {
        try (var statement = connection.prepareStatement(CREATE)) {
            statement.setString(1, id);
            statement.setString(2, email);
            statement.setString(3, plan);
            return statement.executeUpdate();
        }
    }

    /** Records a mail as a step. Like the other contenders, it talks to no mail server. */
    @Override
    @Workflow(name = "mail")
    public void mail(String to, String template) {
        dbos.runStep(() -> template + " to " + to, "send");
    }
}

package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.Diagnosis;

/** The properties of a server on which a store depends: those without which it is refused, and those that {@code doctor} reports. */
final class ServerChecks {
    static final String CHECK = "postgres";
    private static final int OLDEST = 15;

    private final Session session;
    private final PostgresSettings settings;

    ServerChecks(Session session, PostgresSettings settings) {
        this.session = session;
        this.settings = settings;
    }

    private String value(String expression) throws SQLException {
        return session.first("SELECT (" + expression + ")::text", row -> Objects.toString(row.getString(1), ""))
                .orElseThrow();
    }

    private String setting(String name) throws SQLException {
        return value("current_setting('" + name + "')");
    }

    /** Refused with KON-3804 if the server is too old, or its database cannot hold all text. */
    void refuseUnsuitable() throws SQLException {
        refuseUnsuitable(
                session.connection().getMetaData().getDatabaseMajorVersion(),
                setting("server_encoding"),
                settings.url());
    }

    static void refuseUnsuitable(int version, String encoding, PostgresUrl url) {
        if (version < OLDEST) {
            throw new KontorException(
                    Code.POSTGRES_UNSUITABLE,
                    url + " is PostgreSQL " + version + "; Kontor needs " + OLDEST + " or newer. Upgrade the server");
        }
        if (!encoding.equals("UTF8")) {
            throw new KontorException(
                    Code.POSTGRES_UNSUITABLE,
                    url + " is encoded in " + encoding
                            + "; Kontor needs UTF8: CREATE DATABASE … ENCODING 'UTF8' TEMPLATE template0");
        }
    }

    /** Throws PostgreSQL's own error for a write if the server takes none. */
    static void refuseReadOnly(Session session) throws SQLException {
        var reason = session.first(
                "SELECT pg_is_in_recovery() WHERE current_setting('transaction_read_only') = 'on'",
                row -> row.getBoolean(1) ? "it is in recovery" : "default_transaction_read_only is on");
        if (reason.isPresent()) {
            throw new SQLException(reason.get(), Failures.READ_ONLY);
        }
    }

    /** Throws PostgreSQL's own error for a missing right unless the role can write the tables and add to them. */
    void refuseMissingRights() throws SQLException {
        var lacking = session.first("""
                SELECT 'it may not create tables' WHERE NOT has_schema_privilege(?::text, 'CREATE') UNION ALL
                SELECT 'the table ' || tablename || ' belongs to ' || tableowner FROM pg_tables
                WHERE schemaname = ? AND tablename IN ('store', 'shard', 'message') AND NOT pg_has_role(tableowner, 'USAGE')""", row -> row.getString(1), settings.schema(), settings.schema());
        if (lacking.isPresent()) {
            throw new SQLException(lacking.get(), Failures.NO_RIGHT);
        }
    }

    /** Returns a warning if the server may lose what it has acknowledged. */
    Optional<String> undurable() throws SQLException {
        return setting("fsync").equals("on") || isNeon()
                ? Optional.empty()
                : Optional.of("fsync is off: a crash of the server's machine loses acknowledged writes");
    }

    // Neon acknowledges a commit once its own storage service has it, and never relies on the server's disk.
    private boolean isNeon() throws SQLException {
        return !value("concat(current_setting('neon.timeline_id', true), current_setting('neon.tenant_id', true))")
                .isEmpty();
    }

    List<Diagnosis> examine(int shards) throws SQLException {
        var checks = new ArrayList<Diagnosis>();
        checks.add(Diagnosis.ok(
                CHECK,
                String.format(
                        Locale.ROOT,
                        "%s, PostgreSQL %s%s, %,d shard%s",
                        settings.place(),
                        setting("server_version").split(" ", 2)[0],
                        Connector.isPooled(session.connection()) ? " behind a pooler" : "",
                        shards,
                        shards == 1 ? "" : "s")));
        try {
            refuseReadOnly(session);
            refuseMissingRights();
        } catch (SQLException e) {
            checks.add(Diagnosis.failed(CHECK, Failures.of(e, settings).toString(), ""));
        }
        undurable().ifPresent(found -> checks.add(Diagnosis.failed(CHECK, found, "set fsync = on")));
        durability(checks);
        upkeep(checks);
        checks.add(connections());
        return checks;
    }

    private void durability(List<Diagnosis> checks) throws SQLException {
        var commit = setting("synchronous_commit");
        if (commit.equals("off") || commit.equals("local")) {
            checks.add(Diagnosis.note(
                    CHECK, "synchronous_commit is " + commit + "; Kontor turns it on for its own transactions", ""));
        }
        if (isNeon()) {
            checks.add(Diagnosis.note(CHECK, "this is Neon, whose storage makes commits durable without fsync", ""));
        } else if (setting("full_page_writes").equals("off")) {
            checks.add(Diagnosis.note(
                    CHECK,
                    "full_page_writes is off: a crash can damage pages",
                    "turn it on, unless the storage writes whole pages"));
        }
        if (setting("synchronous_standby_names").isEmpty()
                && !value("SELECT count(*) FROM pg_stat_replication").equals("0")) {
            checks.add(Diagnosis.note(
                    CHECK,
                    "no standby is synchronous: promoting one loses the last acknowledged writes",
                    "set synchronous_standby_names"));
        }
    }

    private void upkeep(List<Diagnosis> checks) throws SQLException {
        if (setting("autovacuum").equals("off")) {
            checks.add(
                    Diagnosis.note(CHECK, "autovacuum is off: the tables grow and slow down", "set autovacuum = on"));
        }
    }

    Diagnosis connections() throws SQLException {
        var opened = "a node opens up to " + settings.budget();
        if (Connector.isPooled(session.connection())) {
            return Diagnosis.ok(CHECK, opened + "; the pooler's own limit is not visible");
        }
        // The connections of this examination are free again when the node starts.
        int free = Math.max(0, freeConnections() + settings.pools().connections());
        var found = free + " connections are free, and " + opened;
        return free >= settings.budget().total()
                ? Diagnosis.ok(CHECK, found)
                : Diagnosis.note(
                        CHECK,
                        found,
                        "raise max_connections or the limit of the role or database, or set "
                                + ConnectionBudget.SETTING);
    }

    /** Returns the least of what the server, the role and the database have left. Reserved connections are left to administrators. */
    int freeConnections() throws SQLException {
        return Integer.parseInt(value("""
                SELECT least(current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                    - coalesce(current_setting('reserved_connections', true)::int, 0)
                    - (SELECT sum(numbackends) FROM pg_stat_database),
                  (SELECT rolconnlimit - (SELECT count(*) FROM pg_stat_activity WHERE usename = session_user)
                    FROM pg_roles WHERE rolname = session_user AND rolconnlimit >= 0),
                  (SELECT datconnlimit - pg_stat_get_db_numbackends(oid) FROM pg_database
                    WHERE datname = current_database() AND datconnlimit >= 0 AND current_setting('is_superuser') = 'off'))"""));
    }
}

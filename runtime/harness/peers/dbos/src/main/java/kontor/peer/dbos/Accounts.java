package kontor.peer.dbos;

import java.sql.SQLException;

/** The workflows. DBOS makes them durable through a proxy of this interface. */
public interface Accounts {
    long track(String id, long n) throws SQLException;

    void signup(String id, String email, String plan) throws SQLException;

    void mail(String to, String template);
}

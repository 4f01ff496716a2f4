package kontor.peer.dbos;

import java.sql.SQLException;

/** The saga. DBOS makes it durable through a proxy of this interface. */
public interface Orders {
    record Placed(String id, String product, String partner) {}

    /** Returns the status with which the order has ended. */
    String place(Placed order) throws SQLException;
}

package kontor.node.guest;

import java.sql.DriverManager;
import java.sql.SQLException;

/** Deregisters a release's JDBC drivers. {@link DriverManager} allows that only to a class that can see them. */
public final class DriverRemoval implements Runnable {
    @Override
    public void run() {
        // Listing initialises this release's namesakes of other releases' drivers, which then register themselves.
        var _ = DriverManager.drivers();
        for (var driver : DriverManager.drivers().toList()) {
            if (getClass().getClassLoader().equals(driver.getClass().getClassLoader())) {
                try {
                    DriverManager.deregisterDriver(driver);
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}

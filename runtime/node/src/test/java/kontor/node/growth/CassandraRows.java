package kontor.node.growth;

import java.io.IOException;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * For each byte of its input, prints the rows that reads in a keyspace have passed, rounded up by at most a fifth. It is a process of its
 * own, because a JVM with a node refuses the Java serialisation that JMX uses.
 */
final class CassandraRows {
    private CassandraRows() {}

    @SuppressWarnings("BanJNDI") // Only the test's own server is asked, on loopback.
    public static void main(String[] arguments) throws IOException, JMException {
        var histogram = new ObjectName(
                "org.apache.cassandra.metrics:name=LiveScannedHistogram,type=Keyspace,keyspace=" + arguments[1]);
        try (var connector = JMXConnectorFactory.connect(new JMXServiceURL(arguments[0]))) {
            var beans = connector.getMBeanServerConnection();
            while (System.in.read() >= 0) {
                System.out.println(sum((long[]) beans.invoke(histogram, "values", new Object[0], new String[0])));
            }
        }
    }

    // These are the buckets of Cassandra's EstimatedHistogram.
    private static long sum(long[] buckets) {
        long rows = 0;
        long bound = 1;
        for (long reads : buckets) {
            rows += reads * bound;
            bound = Math.max(bound + 1, Math.round(bound * 1.2));
        }
        return rows;
    }
}

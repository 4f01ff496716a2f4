package kontor.store.cassandra.cql;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import kontor.store.cassandra.CassandraSettings.Credentials;
import org.junit.jupiter.api.Test;

final class LoginTest {
    private static String passwordOf(Login login) {
        var server = new DefaultEndPoint(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9042));
        return new String(login.getCredentials(server, "").getPassword());
    }

    @Test
    void eachConnectionOfASessionGetsTheCurrentPassword() {
        var password = new AtomicReference<>("first");
        var login = new Login(Login.rotating("rotated", password::get));
        assertThat(passwordOf(login)).isEqualTo("first");

        password.set("second");

        assertThat(passwordOf(login)).isEqualTo("second");
        assertThat(passwordOf(new Login(new Credentials("fixed", "first")))).isEqualTo("first");
    }
}

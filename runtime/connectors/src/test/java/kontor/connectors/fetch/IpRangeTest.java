package kontor.connectors.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpRangeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0",
                "0.1.2.3",
                "10.0.0.1",
                "100.64.0.1",
                "100.127.255.255",
                "127.0.0.1",
                "127.255.255.254",
                "169.254.169.254",
                "172.16.0.1",
                "172.31.255.255",
                "192.0.0.192",
                "192.0.2.1",
                "192.168.1.1",
                "198.18.0.1",
                "198.51.100.7",
                "203.0.113.7",
                "224.0.0.1",
                "239.255.255.250",
                "240.0.0.1",
                "255.255.255.255",
                "::",
                "::1",
                "::ffff:127.0.0.1",
                "::ffff:10.0.0.1",
                "::127.0.0.1",
                "64:ff9b::7f00:1",
                "64:ff9b:1::a00:1",
                "100::1",
                "2001::1",
                "2001:db8::1",
                "2002:7f00:1::",
                "3fff::1",
                "5f00::1",
                "fc00::1",
                "fd12:3456:789a::1",
                "fe80::1",
                "fec0::1",
                "ff02::1",
                // Forms that Java parses as 127.0.0.1.
                "2130706433",
                "127.1"
            })
    void theseAreNotPublic(String address) throws UnknownHostException {
        assertThat(IpRange.isPublic(InetAddress.getByName(address))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.1.1.1",
                "9.255.255.255",
                "11.0.0.0",
                "100.63.255.255",
                "100.128.0.0",
                "126.255.255.255",
                "172.15.255.255",
                "172.32.0.0",
                "192.167.255.255",
                "223.255.255.255",
                "2606:4700:4700::1111",
                "2a00:1450:4001:81b::200e",
                "::ffff:1.1.1.1"
            })
    void theseArePublic(String address) throws UnknownHostException {
        assertThat(IpRange.isPublic(InetAddress.getByName(address))).isTrue();
    }

    @Test
    void aNetworkCountsItsLeadingBits() throws UnknownHostException {
        var network = IpRange.of("10.8.0.0/13");

        assertThat(network.contains(InetAddress.getByName("10.15.255.255"))).isTrue();
        assertThat(network.contains(InetAddress.getByName("10.16.0.0"))).isFalse();
        assertThat(network.contains(InetAddress.getByName("::1"))).isFalse();
        assertThat(IpRange.of("10.1.2.3").contains(InetAddress.getByName("10.1.2.4")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/33", "10.0.0.0/", "10.0.0.0/-1", "supplier.example/8", "fd00::/129"})
    void anInvalidRangeIsRefused(String text) {
        assertThatThrownBy(() -> IpRange.of(text)).hasMessageContaining("fetch.allow has '" + text + "'");
    }
}

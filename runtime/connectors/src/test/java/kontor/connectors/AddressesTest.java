package kontor.connectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.mail.internet.AddressException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressesTest {
    private static String read(String text) throws AddressException {
        return Addresses.all(text).stream()
                .map(one -> one.getPersonal() == null ? one.getAddress() : one.getPersonal() + "|" + one.getAddress())
                .collect(Collectors.joining(" + "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            ada@example.com                              ~ ada@example.com
            <ada@example.com>                            ~ ada@example.com
            ada@example.com,                             ~ ada@example.com
            Ada Lovelace <ada@example.com>               ~ Ada Lovelace|ada@example.com
            Jürgen Müller <j@example.com>                ~ Jürgen Müller|j@example.com
            "Müller, Jürgen" <j@example.com>             ~ Müller, Jürgen|j@example.com
            Müller, Jürgen <j@example.com>               ~ Müller, Jürgen|j@example.com
            Ada "the Countess" Lovelace <a@example.com>  ~ Ada "the Countess" Lovelace|a@example.com
            Ada 👩‍💻 <ada@example.com>                     ~ Ada 👩‍💻|ada@example.com
            =?UTF-8?Q?M=C3=BCller?= <m@example.com>      ~ Müller|m@example.com
            a@example.com, Bob <b@example.com>           ~ a@example.com + Bob|b@example.com
            a@example.com; b@example.com                 ~ a@example.com + b@example.com
            a@example.com, a@example.com                 ~ a@example.com
            "john doe"@example.com                       ~ "john doe"@example.com
            "a@b"@example.com                            ~ "a@b"@example.com
            ada@[192.0.2.1]                              ~ ada@[192.0.2.1]
            šimon@x.cz                                   ~ šimon@x.cz
            """)
    void readsAddressesAsPeopleWriteThem(String text, String expected) throws AddressException {
        assertThat(read(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "ada@müller.example, ada@xn--mller-kva.example",
        "ada@MÜLLER.example, ada@xn--mller-kva.example",
        "ada@straße.example, ada@xn--strae-oqa.example",
        "ada@💩.example, ada@xn--ls8h.example",
        "ada@例え.テスト, ada@xn--r8jz45g.xn--zckzah",
        "ada@xn--mller-kva.example, ada@xn--mller-kva.example",
        "Ada@Example.com, Ada@Example.com",
    })
    void domainsAreTheOnesThatBrowsersAskFor(String text, String expected) throws AddressException {
        assertThat(read(text)).isEqualTo(expected);
    }

    @Test
    void invisibleCharactersAreRemoved() throws AddressException {
        assertThat(read("\uFEFF\u00A0ada@example.com\u200B\r\n")).isEqualTo("ada@example.com");
        assertThat(read("\u202Aada@example.com\u202C")).isEqualTo("ada@example.com");
        assertThat(read("s\u030Cimon@x.cz")).isEqualTo("šimon@x.cz");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ada",
                "ada at example.com",
                "ada lovelace@example.com",
                "ada@example.com bob@example.com",
                "ada@exa mple.com",
                "ada@-ü.example",
                "ada@",
                "@example.com",
                "@example.com:ada@example.com",
                "Ada, bob@example.com <ada@example.com>",
                "Ada <ada@example.com",
                "undisclosed-recipients:;",
                "team: a@example.com, b@example.com;",
                "Ada\r\nBcc: eve@example.com <ada@example.com>",
            })
    void anAmbiguousAddressIsRefused(String text) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(AddressException.class);
    }
}

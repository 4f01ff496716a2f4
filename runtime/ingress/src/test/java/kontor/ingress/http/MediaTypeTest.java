package kontor.ingress.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MediaTypeTest {
    private static final String TEXT = "{\"name\":\"Zo\u00eb\"}";

    @ParameterizedTest
    @ValueSource(strings = {"utf-8", "iso-8859-1", "windows-1252", "utf-16", "UTF-16LE"})
    void aBodyIsReadInTheCharsetThatItNames(String charset) {
        var media = MediaType.parse("application/json; charset=" + charset);
        assertThat(new String(media.utf8(TEXT.getBytes(Charset.forName(charset))), UTF_8))
                .isEqualTo(TEXT);
    }

    @Test
    void aBodyInAnotherCharsetThanItsOwnIsRefusedWithWhatToDo() {
        var latin = TEXT.getBytes(Charset.forName("windows-1252"));
        assertThatThrownBy(() -> MediaType.parse("application/json").utf8(latin))
                .hasFieldOrPropertyWithValue("code", "KON-1400")
                .hasMessageContaining("charset=windows-1252");
    }
}

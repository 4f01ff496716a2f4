package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import kontor.kernel.message.Refusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HalfCharactersTest {
    private static final String PARTY = "party \uD83C\uDF89";

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"title":"party \\ud83c"} | /title
            {"a":[{"b":"x"},{"b":"\\uDF89 party"}]} | /a/1/b
            {"tags":["\\ud83c\\ud83c\\udf89"]} | /tags/0
            """)
    void aTextThatWasCutThroughACharacterIsRefusedWithItsPlace(String json, String place) {
        assertThatThrownBy(() -> Json.parseWhole(utf8(json)))
                .hasFieldOrPropertyWithValue("code", "KON-1441")
                .satisfies(refusal -> assertThat(((Refusal) refusal).problems())
                        .extracting(Problem::pointer)
                        .containsExactly(place));
    }

    @Test
    void wholeCharactersAreKeptHoweverTheyAreWritten() {
        assertThat(Json.parseWhole(utf8("\"party \\ud83c\\udf89\"")).textValue())
                .isEqualTo(PARTY);
        assertThat(Json.parseWhole(utf8("\"" + PARTY + "\"")).textValue()).isEqualTo(PARTY);
        // Its first byte is the one that halves would have.
        assertThat(Json.parseWhole(utf8("\"한국\"")).textValue()).isEqualTo("한국");
    }

    @Test
    void aTextThatARuleTruncatedSurvivesARoundTrip() {
        var cut = PARTY.substring(0, PARTY.length() - 1);
        var node = Json.of(Map.of("title", cut, "tags", List.of(cut)));
        assertThat(node.get("title").textValue()).isEqualTo("party \uFFFD");
        assertThat(Json.parse(Json.bytes(node))).isEqualTo(node);
    }
}

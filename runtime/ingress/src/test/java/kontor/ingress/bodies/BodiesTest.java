package kontor.ingress.bodies;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BodiesTest {
    private record Sample(
            @Nullable Object value, @Omitted @Nullable JsonNode extra) {}

    private static String text(@Nullable Object value) {
        return Bodies.text(new Sample(value, null));
    }

    @Test
    void onlyAnOmittedMemberWithoutAValueIsAbsent() {
        assertThat(text(null)).isEqualTo("{\"value\":null}");
        assertThat(Bodies.text(new Sample(1, Json.of(null)))).isEqualTo("{\"value\":1,\"extra\":null}");
    }

    @Test
    void aTimeAlwaysHasItsMilliseconds() {
        assertThat(text(Instant.EPOCH)).isEqualTo("{\"value\":\"1970-01-01T00:00:00.000Z\"}");
    }

    @Test
    void figuresAndDecimalsHaveNoExponent() {
        assertThat(text(List.of(123456789.0, 0.0001, 2.0, Json.parse("1e3"), Json.parse("2.50"))))
                .isEqualTo("{\"value\":[123456789,0.00010,2.0,1000,2.50]}");
    }

    @Test
    void aTextIsWrittenAsInATree() {
        var text = "\"\\\n\u001f/\u00e9" + "a\uD83D\uDE00".repeat(10_000) + "\uD83D";
        assertThat(Bodies.bytes(new Sample(text, null)))
                .isEqualTo(Json.bytes(Json.object().put("value", text)));
    }

    @Test
    void theDeepestStoredDataFitsIntoAReply() {
        var deep = "[".repeat(1_000) + "]".repeat(1_000);
        assertThat(text(Json.parseOwn(deep))).isEqualTo("{\"value\":" + deep + "}");
    }
}

package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.time.DayOfWeek;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.regex.Pattern;
import kontor.sdk.Personal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever enters can be read by a rule, and can enter again once the rule has written it. */
class FormsTest {
    record Box<T>(T content) {}

    record Point(int x, int y) {}

    sealed interface Method {
        record Card(String number) implements Method {}
    }

    public static final class Bean {
        public @Nullable Currency currency;
        public @Nullable Bean next;
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Odd(
            @Nullable Currency currency,
            @Nullable Locale locale,
            @Nullable ZoneId zone,
            @Nullable ZoneOffset offset,
            @Nullable URI uri,
            @Nullable URL url,
            @Nullable UUID uuid,
            @Nullable Period period,
            @Nullable Year year,
            @Nullable YearMonth month,
            @Nullable MonthDay day,
            @Nullable OffsetTime time,
            @Nullable Character letter,
            @Nullable Byte tiny,
            @Nullable Short small,
            @Nullable Float single,
            @Nullable Double twice,
            @Nullable Number number,
            @Nullable Charset charset,
            @Nullable Pattern pattern,
            @Nullable InetAddress address,
            byte @Nullable [] bytes,
            @Nullable Set<Currency> set,
            @Nullable List<Map<String, UUID>> deep,
            @Nullable Map<Integer, String> byNumber,
            @Nullable Map<Currency, Short> byCurrency,
            @Nullable Map<DayOfWeek, String> byDay,
            @Nullable Map<Point, String> byPoint,
            @Nullable SortedSet<Point> sorted,
            @Nullable Box<Currency> box,
            @Nullable Bean bean,
            @Nullable Method method) {}

    private static final Shape.Struct SHAPE = Shapes.struct(Odd.class);

    private static JsonNode odd(String field, String value) {
        return Json.object().set(field, Json.parse(value.replace('\'', '"')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            currency   | 'CHF'                     | 'Franken'
            currency   | 'EUR'                     | ''
            currency   | 'USD'                     | {'code':'USD'}
            locale     | 'de-CH'                   | 'Swiss German'
            locale     | 'sr_RS_#Latn'             | 7
            zone       | 'Europe/Zurich'           | 'Europe/Atlantis'
            offset     | '+01:00'                  | '+25:00'
            uri        | 'mailto:ada@example.com'  | 'a b'
            url        | 'https://example.com'     | 'example'
            uuid       | '3f1c2a9e-5b7d-4e08-9c61-0a4d8e2b7f35' | '3f1c'
            period     | 'P1Y2M'                   | 'PT1H'
            year       | 2026                      | 'soon'
            year       | '2026-11-01T00:00:00Z'    | 26
            month      | '2026-11'                 | '2026-13'
            day        | '--02-29'                 | '--02-30'
            time       | '09:00:00+01:00'          | '09:00'
            letter     | 'é'                       | 'ab'
            letter     | ' '                       | ''
            tiny       | -128                      | 200
            small      | 32767                     | 32768
            single     | 3.4028235e38              | 1e39
            twice      | 1e308                     | 1e309
            number     | 1.5                       | 'many'
            charset    | 'UTF-8'                   | 'UTF-9'
            pattern    | 'a+'                      | '('
            address    | '192.0.2.1'               | 'not an address'
            bytes      | 'S29udG9y'                | '***'
            set        | ['CHF','CHF']             | ['CHF','Franken']
            deep       | [{'a':null}]              | [{'a':'b'}]
            byNumber   | {'-1':'a'}                | {'one':'a'}
            byCurrency | {'CHF':1}                 | {'Franken':1}
            byCurrency | {}                        | {'CHF':100000}
            byDay      | {'monday':'a','FRIDAY':'b'} | {'someday':'a'}
            byPoint    | {}                        | {'1,2':'a'}
            sorted     | []                        | [{'x':1,'y':2}]
            box        | {'content':'CHF'}         | {'content':'Franken'}
            bean       | {'currency':'CHF'}        | {'currency':'Franken'}
            bean       | {'next':{}}               | 'text'
            method     | null                      | {'number':'4242'}
            """)
    void aValueEntersOnlyIfARuleCanReadIt(String field, String good, String bad) {
        var fit = Fit.whole(odd(field, good), SHAPE, "");
        assertThat(fit.problems()).isEmpty();
        var written = Json.of(Json.as(fit.value(), Odd.class));
        assertThat(Fit.whole(written, SHAPE, "").problems()).isEmpty();

        assertThat(Fit.whole(odd(field, bad), SHAPE, "").problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.pointer()).startsWith("/" + field));
    }

    @Test
    void aRefusalSaysWhatIsExpected() {
        assertThat(Fit.whole(odd("set", "['Franken']"), SHAPE, "/data").problems())
                .containsExactly(new Problem("/data/set/0", "expected a currency as CHF, got \"Franken\""));
    }

    @Test
    void aRuleMaySendWhatNoRuleCanRead() {
        assertThat(Fit.typed(odd("method", "{'number':'4242'}"), SHAPE, "").fits())
                .isTrue();
    }

    record Paid(@JsonDeserialize(as = Method.Card.class) Method method) {}

    @Test
    void aComponentWithItsOwnWayToBeReadStillEnters() {
        var fit = Fit.whole(odd("method", "{'number':'4242'}"), Shapes.struct(Paid.class), "");

        assertThat(fit.problems()).isEmpty();
        assertThat(Json.as(fit.value(), Paid.class)).isEqualTo(new Paid(new Method.Card("4242")));
    }

    record Strict(String id, @Personal String name) {
        Strict {
            Objects.requireNonNull(name);
        }
    }

    @Test
    void aForgottenRowOfARecordThatNoNodeHasLoadedSaysWhatToChange() {
        assertThatThrownBy(
                        () -> UnreadableRows.read(Json.object().put("id", "bob").putNull("name"), Strict.class))
                .hasMessageContainingAll("Strict 'bob'", "as in a rehearsal", "accept null");
    }

    @Test
    void everyReadableTypeHasASchemaWhoseExampleFits() {
        for (var field : SHAPE.fields()) {
            var schema = JsonSchema.forApiValue(field);
            assertThat(schema.has("type"))
                    .as(field.name())
                    .isEqualTo(!field.name().equals("method"));
            schema.path("examples")
                    .forEach(example ->
                            assertThat(Fit.field(example, field, "").problems()).isEmpty());
        }
        assertThat(JsonSchema.forApiValue(Objects.requireNonNull(SHAPE.field("deep")))
                        .at("/items/additionalProperties/format")
                        .asText())
                .isEqualTo("uuid");
    }

    @Test
    void theSchemaOfAPromptStaysAsRunsHaveRecordedIt() {
        assertThat(JsonSchema.of(SHAPE).at("/properties/currency")).isEmpty();
        assertThat(JsonSchema.of(SHAPE).at("/properties/small/anyOf/0")).hasToString("{\"type\":\"integer\"}");
    }
}

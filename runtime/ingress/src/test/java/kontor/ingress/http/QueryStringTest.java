package kontor.ingress.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.kernel.run.RunState;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryStringTest {
    @Test
    void aPageHasAHundredItemsByDefault() {
        assertThat(QueryString.of("").limit()).isEqualTo(100);
    }

    @Test
    void aPageHasAtMostAThousandItems() {
        assertThat(QueryString.of("limit=1000").limit()).isEqualTo(1_000);
        assertThatThrownBy(() -> QueryString.of("limit=1001").limit()).hasMessageContaining("at most 1000");
    }

    @Test
    void aLimitIsAWholeNumberFromOneOn() {
        for (var limit : new String[] {"0", "-1", "ten", "1.5"}) {
            assertThatThrownBy(() -> QueryString.of("limit=" + limit).limit())
                    .hasMessage("the parameter 'limit' is '" + limit + "'; expected a whole number of at least 1");
        }
    }

    @Test
    void aParameterIsDecodedAsFormsAndAsUrisWriteIt() {
        assertThat(QueryString.of("where=%7B%22a%22%3A+%22b%20c%22%7D").text("where"))
                .isEqualTo("{\"a\": \"b c\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"email":"ada+1@example.com"}                 | {"email":"ada+1@example.com"}
            {%22phone%22:%20%22+49%2030%22}               | {"phone": "+49 30"}
            %7B%22email%22:%22ada+1@example.com%22%7D     | {"email":"ada+1@example.com"}
            {"n":1e+3}                                    | {"n":1e+3}
            ada+1@example.com                             | ada+1@example.com
            {"name":+"Ada+Lovelace"}                      | {"name": "Ada Lovelace"}
            %7B%22name%22:%22Ada+Lovelace%22%7D           | {"name":"Ada Lovelace"}
            %7B%22to%22%3A%22a+b%2B1%40example.com%22%7D  | {"to":"a b+1@example.com"}
            write+to+ada%40example.com                    | write to ada@example.com
            "red+shoes"+cheap                             | "red shoes" cheap
            """)
    void aPlusIsASpaceUnlessTheValueWasTyped(String raw, String value) {
        var query = QueryString.of("where=" + raw + "&q=a+b");
        assertThat(query.text("where")).isEqualTo(value);
        assertThat(query.text("q")).isEqualTo("a b");
    }

    @Test
    void aTypedOffsetIsUnderstood() {
        assertThat(QueryString.of("at=2026-11-01T10:00:00+01:00").instant("at")).isEqualTo("2026-11-01T09:00:00Z");
    }

    @Test
    void anEmptyParameterIsAbsent() {
        assertThat(QueryString.of("type=&cursor").text("type")).isNull();
        assertThat(QueryString.of("type=&cursor").text("cursor")).isNull();
    }

    @Test
    void aParameterThatIsGivenTwiceIsRefused() {
        assertThatThrownBy(() -> QueryString.of("type=a&type=b").text("type")).hasMessageContaining("is given 2 times");
    }

    @Test
    void aTimeMayHaveAnyOffsetAndItsPlusNeedNotBeEncoded() {
        assertThat(QueryString.of("at=2026-11-01T02:00:00+02:00").instant("at"))
                .isEqualTo(Instant.parse("2026-11-01T00:00:00Z"));
        assertThatThrownBy(() -> QueryString.of("at=yesterday").instant("at")).hasMessageContaining("expected a time");
    }

    @Test
    void aPlusThatBecameASpaceAndADayAreReadAsOnTheCommandLine() {
        assertThat(QueryString.of("since=2026-11-01T02:00:00+02:00&at=2026-11-01")
                        .instant("at"))
                .isEqualTo(Instant.parse("2026-11-01T00:00:00Z"));
        assertThatThrownBy(() -> QueryString.of("at=2026-11-01T10:00:00").instant("at"))
                .hasMessage("the parameter 'at' is '2026-11-01T10:00:00'; expected a time with its zone, as"
                        + " 2026-11-01T10:00:00Z or 2026-11-01T10:00:00+01:00");
    }

    @Test
    void aParameterWhoseBracesTheShellTookIsNamed() {
        assertThatThrownBy(() -> QueryString.of("where=\"name\":\"Ada\"").json("where"))
                .hasMessage("the parameter 'where' is '\"name\":\"Ada\"'; expected an object as {\"name\":\"Ada\"}"
                        + " (curl keeps the braces with -g)");
        assertThatThrownBy(() -> QueryString.of("where={'name':'Ada'}").json("where"))
                .hasMessageStartingWith("the parameter 'where' is '{'name':'Ada'}'; expected JSON");
    }

    @Test
    void aStateIsOneOfTheKnownOnes() {
        assertThat(QueryString.of("state=failed").choice("state", RunState.class))
                .isEqualTo(RunState.FAILED);
        assertThatThrownBy(() -> QueryString.of("state=Failed").choice("state", RunState.class))
                .hasMessageContaining("expected one of running, sleeping, waiting");
    }

    @Test
    void severalValuesAreJoinedForABusiness() {
        assertThat(QueryString.of("a=1&b=2&a=3").joined()).isEqualTo(Map.of("a", "1,3", "b", "2"));
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> unknown(String query, String... known) {
        return assertThatThrownBy(() -> QueryString.of(query).refuseUnknown(List.of(known)))
                .hasFieldOrPropertyWithValue("code", "KON-1442");
    }

    @Test
    void anUnknownParameterIsNamed() {
        unknown("status=failed", "state", "rule").hasMessageContaining("'status' is unknown; did you mean state?");
        unknown("turns=99999", "where").hasMessageContaining("did you mean where={\"turns\":99999}?");
        unknown("name=Ada", "where", "sort").hasMessageContaining("where={\"name\":\"Ada\"}");
        unknown("dryRun=true").hasMessageContaining("this address has none");
        QueryString.of("state=failed&rule=&_=1766000000").refuseUnknown(List.of("state", "rule"));
    }
}

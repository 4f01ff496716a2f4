package kontor.ingress.routes.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import kontor.ingress.IngressSettings.Limits;
import kontor.ingress.access.Principal;
import kontor.ingress.http.Calls;
import kontor.ingress.routes.IdGenerator;
import kontor.ingress.routes.messages.EventReader.Form;
import kontor.kernel.access.Rights;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.Problem;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;

class EventReaderTest {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");
    private static final String PLAIN = "{\"type\":\"Customer.signup\",\"data\":{}}";
    private static final String JSON = "Content-Type: application/json";
    private static final String STRUCTURED = "Content-Type: application/cloudevents+json; charset=UTF-8";
    private static final String BATCH = "Content-Type: application/cloudevents-batch+json";

    private final EventReader reader =
            new EventReader(Limits.DEFAULT, InstantSource.fixed(NOW), new IdGenerator(InstantSource.fixed(NOW)));

    private EventReader.PostedEvents read(String body, String... headers) {
        return reader.read(Calls.post("/events", body, headers), _ -> {});
    }

    private Inbound one(String body, String... headers) {
        return read(body, headers).events().getFirst();
    }

    private AbstractThrowableAssert<?, ? extends Throwable> refused(String body, String... headers) {
        return assertThatThrownBy(() -> read(body, headers));
    }

    private static String pointer(Throwable refusal) {
        return ((Refusal) refusal).problems().getFirst().pointer();
    }

    // --- plain

    @Test
    void thePlainFormHasATypeAndData() {
        var event = one("{\"type\":\"Customer.signup\",\"data\":{\"id\":\"c-1\"}}", JSON);
        assertThat(event.type()).isEqualTo("Customer.signup");
        assertThat(event.data()).isEqualTo(Json.parse("{\"id\":\"c-1\"}"));
        assertThat(event.source()).isEqualTo("/events");
        assertThat(event.time()).isEqualTo(NOW);
        assertThat(event.pointer()).isEqualTo("/data");
    }

    @Test
    void withoutAnIdItGetsANewOne() {
        var posted = read("{\"type\":\"a.b\"}", JSON);
        assertThat(posted.form()).isEqualTo(Form.FRESH);
        assertThat(posted.events().getFirst().id())
                .hasSize(26)
                .isNotEqualTo(one("{\"type\":\"a.b\"}", JSON).id());
    }

    @Test
    void withoutAnIdTheIdempotencyKeyIsTheId() {
        var posted = read("{\"type\":\"a.b\"}", JSON, "Idempotency-Key: k-1");
        assertThat(posted.form()).isEqualTo(Form.SINGLE);
        assertThat(posted.events().getFirst().id()).isEqualTo("k-1");
    }

    @Test
    void anIdOfItsOwnWinsOverTheIdempotencyKey() {
        assertThat(one("{\"type\":\"a.b\",\"id\":\"mine\"}", JSON, "Idempotency-Key: k-1")
                        .id())
                .isEqualTo("mine");
    }

    @Test
    void subjectTimeAndSourceMayBeGiven() {
        var event = one(
                "{\"type\":\"a.b\",\"subject\":\"s\",\"time\":\"2026-11-01T02:00:00+02:00\",\"source\":\"/crm\"}",
                JSON);
        assertThat(event.subject()).isEqualTo("s");
        assertThat(event.time()).isEqualTo(Instant.parse("2026-11-01T00:00:00Z"));
        assertThat(event.source()).isEqualTo("/crm");
    }

    @Test
    void missingDataIsEmptySoThatEachMissingFieldIsReported() {
        assertThat(one("{\"type\":\"a.b\"}", JSON).data()).isEqualTo(Json.object());
        assertThat(one("{\"type\":\"a.b\",\"data\":null}", JSON).data()).isEqualTo(Json.object());
    }

    @Test
    void anUnknownMemberIsRefusedWithTheNearestOne() {
        refused("{\"type\":\"a.b\",\"dta\":{}}", JSON)
                .satisfies(refusal -> assertThat(pointer(refusal)).isEqualTo("/dta"))
                .hasMessageContaining("did you mean data?");
    }

    @Test
    void validJsonOfTheWrongStructureIsRefused() {
        for (var body : new String[] {"[]", "42", "\"text\"", "null", "{}", "{\"type\":1}", "{\"type\":\"\"}"}) {
            refused(body, JSON).as(body).hasFieldOrPropertyWithValue("code", "KON-1422");
        }
    }

    @Test
    void malformedJsonIsRefusedAsMalformed() {
        for (var body : new String[] {"", "{", "{\"type\":\"a\",\"type\":\"b\"}", "{} {}"}) {
            refused(body, JSON).as(body).hasFieldOrPropertyWithValue("code", "KON-1400");
        }
    }

    @Test
    void theNodesOwnSourcesMayNotBeClaimed() {
        for (var source : new String[] {"/runs", "/db", "/schedules", "/http/db", "/api"}) {
            refused("{\"type\":\"a.b\",\"source\":\"" + source + "\"}", JSON).hasMessageContaining("the node's own");
        }
    }

    @Test
    void anotherMediaTypeIsRefused() {
        refused("{}", "Content-Type: text/plain").hasFieldOrPropertyWithValue("code", "KON-1415");
        refused("{}", "Content-Type: application/json; charset=utf-16").hasFieldOrPropertyWithValue("code", "KON-1415");
    }

    @Test
    void aBodyThatIsTooLargeIsRefusedBeforeItIsRead() {
        refused("{}", JSON, "Content-Length: 999999").hasFieldOrPropertyWithValue("code", "KON-1413");
        refused(" ".repeat(400_000), JSON).hasFieldOrPropertyWithValue("code", "KON-1413");
    }

    // --- CloudEvents

    private static final String CLOUD_EVENT =
            "{\"specversion\":\"1.0\",\"id\":\"e-1\",\"source\":\"/crm\",\"type\":\"Customer.signup\",\"data\":{\"id\":\"c\"}}";

    @Test
    void aStructuredCloudEventIsRead() {
        var event = one(CLOUD_EVENT, STRUCTURED);
        assertThat(event.id()).isEqualTo("e-1");
        assertThat(event.source()).isEqualTo("/crm");
        assertThat(event.data()).isEqualTo(Json.parse("{\"id\":\"c\"}"));
    }

    @Test
    void aCloudEventIsOneUnderPlainJsonToo() {
        assertThat(one(CLOUD_EVENT, JSON).source()).isEqualTo("/crm");
    }

    @Test
    void extensionsAreAcceptedAndDropped() {
        assertThat(one(CLOUD_EVENT.replace("\"data\"", "\"traceparent\":\"00-1\",\"data\""), STRUCTURED)
                        .id())
                .isEqualTo("e-1");
    }

    @Test
    void dataInBase64IsReadAsJson() {
        var event = CLOUD_EVENT.replace("\"data\":{\"id\":\"c\"}", "\"data_base64\":\"eyJpZCI6ImMifQ==\"");
        assertThat(one(event, STRUCTURED).data()).isEqualTo(Json.parse("{\"id\":\"c\"}"));
    }

    @Test
    void eachMissingRequiredAttributeIsRefused() {
        for (var attribute : new String[] {"specversion", "id", "source", "type"}) {
            var event = CLOUD_EVENT.replaceFirst("\"" + attribute + "\":\"[^\"]*\",", "");
            refused(event, STRUCTURED)
                    .satisfies(refusal -> assertThat(pointer(refusal)).isEqualTo("/" + attribute));
        }
    }

    @Test
    void anotherVersionOfCloudEventsIsRefused() {
        refused(CLOUD_EVENT.replace("1.0", "0.3"), STRUCTURED)
                .satisfies(refusal -> assertThat(pointer(refusal)).isEqualTo("/specversion"));
    }

    @Test
    void aBinaryCloudEventHasItsAttributesInHeaders() {
        var event = one(
                "{\"id\":\"c\"}",
                JSON,
                "ce-specversion: 1.0",
                "ce-type: Customer.signup",
                "ce-source: /crm",
                "ce-id: caf%C3%A9",
                "ce-subject: s",
                "ce-time: 2026-11-01T00:00:00Z");
        assertThat(event.id()).isEqualTo("café");
        assertThat(event.subject()).isEqualTo("s");
        assertThat(event.time()).isEqualTo(Instant.parse("2026-11-01T00:00:00Z"));
        assertThat(event.data()).isEqualTo(Json.parse("{\"id\":\"c\"}"));
        assertThat(event.pointer()).isEqualTo("/data");
    }

    @Test
    void aBinaryCloudEventWithoutAnAttributeIsRefused() {
        refused("{}", JSON, "ce-specversion: 1.0", "ce-type: a.b", "ce-source: /crm")
                .satisfies(refusal -> assertThat(pointer(refusal)).isEqualTo("/id"));
        refused("{}", JSON, "ce-type: a.b", "ce-source: /crm", "ce-id: 1")
                .satisfies(refusal -> assertThat(pointer(refusal)).isEqualTo("/specversion"));
    }

    // --- batch

    @Test
    void aBatchIsAListOfCloudEvents() {
        var posted = read("[" + CLOUD_EVENT + "," + CLOUD_EVENT.replace("e-1", "e-2") + "]", BATCH);
        assertThat(posted.form()).isEqualTo(Form.BATCH);
        assertThat(posted.events()).extracting(Inbound::id).containsExactly("e-1", "e-2");
        assertThat(posted.events()).extracting(Inbound::pointer).containsExactly("/0/data", "/1/data");
    }

    @Test
    void anEmptyBatchIsABatch() {
        assertThat(read("[]", BATCH).events()).isEmpty();
    }

    @Test
    void aProblemInABatchHasTheIndexOfItsEvent() {
        refused("[" + CLOUD_EVENT + ",{\"specversion\":\"1.0\"}]", BATCH)
                .satisfies(refusal -> assertThat(pointer(refusal)).startsWith("/1/"));
        refused("[" + CLOUD_EVENT + ",7]", BATCH)
                .satisfies(refusal -> assertThat(pointer(refusal)).isEqualTo("/1"));
    }

    @Test
    void aBatchHoldsAtMostAThousandEvents() {
        var events = "[" + (CLOUD_EVENT + ",").repeat(1_000) + CLOUD_EVENT + "]";
        refused(events, BATCH).hasFieldOrPropertyWithValue("code", "KON-1413").hasMessageContaining("1001 events");
    }

    @Test
    void everyProblemInABatchIsReported() {
        refused("[{}," + CLOUD_EVENT + ",7,{\"specversion\":\"1.0\"}]", BATCH)
                .hasMessageContaining("event 0 of the batch")
                .hasMessageContaining("3 events are refused")
                .satisfies(refusal -> assertThat(((Refusal) refusal).problems())
                        .extracting(Problem::pointer)
                        .containsExactly("/0/specversion", "/2", "/3/id"));
    }

    // --- text

    @Test
    void headersAreReadInUtf8AndInLatin1() {
        var key = "M\u00fcller-1";
        for (var charset : List.of(UTF_8, ISO_8859_1)) {
            // One character per byte, as the server delivers them.
            var header = new String(key.getBytes(charset), ISO_8859_1);
            assertThat(one(PLAIN, JSON, "Idempotency-Key: " + header).id()).isEqualTo(key);
            var event =
                    one("{}", JSON, "ce-specversion: 1.0", "ce-type: t", "ce-source: /" + header, "ce-id: " + header);
            assertThat(event.id()).isEqualTo(key);
            assertThat(event.source()).isEqualTo("/" + key);
        }
        assertThat(one("{}", JSON, "ce-specversion: 1.0", "ce-type: t", "ce-source: /s", "ce-id: M%C3%BCller-1")
                        .id())
                .isEqualTo(key);
    }

    @Test
    void aKeyThatLostCharactersInTransitIsRefused() {
        refused(PLAIN, JSON, "Idempotency-Key: M\uFFFD\uFFFDller").hasFieldOrPropertyWithValue("code", "KON-1440");
    }

    @Test
    void aKeyBelongsToItsCaller() {
        var call = Calls.post("/events", PLAIN, JSON, "Idempotency-Key: 1");
        call.caller(Principal.configured("alice"), Rights.ALL);
        assertThat(reader.read(call, _ -> {}).events().getFirst().source()).isEqualTo("/events/alice");
    }

    @Test
    void aCharsetMayBeWrittenAsPeopleWriteIt() {
        for (var charset : List.of("utf8", "UTF-8", "\"utf-8\"", "us-ascii")) {
            assertThat(one(PLAIN, JSON + "; charset=" + charset).type())
                    .as(charset)
                    .isNotEmpty();
        }
        refused(PLAIN, JSON + "; charset=klingon").hasFieldOrPropertyWithValue("code", "KON-1415");
    }
}

package kontor.ingress.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import kontor.ingress.bodies.Bodies.AnyObject;
import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.bodies.ModelBodies.Event;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.ModelBodies.Rows;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.kernel.access.Rights;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.run.RunState;
import kontor.sdk.builtin.VocabularyIndex;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OpenApiTest {
    private static final Model MODEL = ModelBuilder.build(List.of(new VocabularyIndex()), List.of(), _ -> "");

    private static JsonNode describe(Route... routes) {
        return new OpenApi(MODEL, true, Rights.ALL).document(List.of(routes));
    }

    @Test
    void aRouteAboutNounsIsListedForEachNoun() {
        var paths = describe(Route.get("/db/{noun}/{id}", "One", Row.class, _ -> Reply.empty(200)))
                .path("paths");
        assertThat(paths.has("/db/Invoice/{id}")).isTrue();
        assertThat(paths.at("/~1db~1Invoice~1{id}/get/responses/200/content/application~1json/schema/$ref")
                        .asText())
                .isEqualTo("#/components/schemas/Invoice.Row");
    }

    @Test
    void everyReferenceLeadsToASchema() {
        var document = describe(
                Route.get("/db/{noun}", "Rows", Rows.class, _ -> Reply.empty(200), "where", "sort"),
                Route.of(
                        "POST",
                        "/events",
                        new Route.Doc("In", List.of("Prefer"), Event.class, 202, Accepted.class),
                        _ -> Reply.empty(202)));
        var names = document.path("components").path("schemas");
        assertThat(document.findValuesAsText("$ref"))
                .isNotEmpty()
                .allSatisfy(ref -> assertThat(names.has(ref.replace("#/components/schemas/", "")))
                        .as(ref)
                        .isTrue());
    }

    @Schema(name = "Parcel", required = true)
    private record Parcel(
            @Schema("In grams") long weight,
            @Nullable String note,
            @Omitted @Nullable Instant sentAt,
            @Nullable RunState state,
            @JsonUnwrapped @Nullable Label label) {}

    private record Label(List<String> lines) {}

    @Test
    void theSchemaOfAReplyComesFromItsRecord() {
        var schema = describe(Route.get("/parcel", "One", Parcel.class, _ -> Reply.empty(200)))
                .at("/components/schemas/kontor.Parcel");
        assertThat(schema).isEqualTo(Json.parse("""
                {"type":"object","required":["weight","note","state"],"properties":{
                 "weight":{"type":"integer","description":"In grams"},"note":{"type":["string","null"]},
                 "sentAt":{"type":"string","format":"date-time"},
                 "state":{"anyOf":[{"$ref":"#/components/schemas/kontor.State"},{"type":"null"}]},
                 "lines":{"type":"array","items":{"type":"string"}}}}"""));
    }

    @Test
    void aPayloadsSchemaListsItsRequiredFields() {
        var schema = describe().at("/components/schemas/Invoice.create");
        assertThat(schema.path("required")).isEqualTo(Json.parse("[\"account\",\"amount\"]"));
        assertThat(schema.path("additionalProperties").asBoolean()).isFalse();
    }

    @Test
    void internalMessagesAreNotDescribed() {
        var schemas = describe().at("/components/schemas");
        assertThat(schemas.has("Invoice.created")).isFalse();
        assertThat(schemas.has("kontor.write")).isFalse();
    }

    @Test
    void anUndescribedParameterIsAnError() {
        assertThatThrownBy(() -> describe(Route.get("/x", "X", AnyObject.class, _ -> Reply.empty(200), "nonsense")))
                .hasMessageContaining("nonsense");
    }

    @Test
    void everySchemaIsOneThatGeneratorsUnderstand() {
        var schemas = describe().at("/components/schemas");
        assertThat(schemas.findParents("enum")).isNotEmpty().allMatch(one -> one.has("type"));
        assertThat(schemas.findParents("const")).isNotEmpty().allMatch(one -> one.has("type"));
        assertThat(schemas.findValues("cursor"))
                .isNotEmpty()
                .allSatisfy(cursor -> assertThat(cursor.path("type")).isEqualTo(Json.parse("[\"string\",\"null\"]")));
        assertThat(Json.text(schemas)).doesNotContain(":{\"type\":\"null\"}");
        // Java has no class literal for a parameterized list.
        assertThat(schemas.at("/Invoice.Change/properties/items").has("anyOf")).isFalse();
    }
}

package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each verb has an operation of its own, with a typed body and reply. */
@Tag("slow")
class VerbsTest {
    private static Rentals rentals;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        rentals = Rentals.start(folder);
    }

    @AfterAll
    static void stop() {
        rentals.close();
    }

    private static JsonNode schema(JsonNode document, JsonNode user) {
        return document.at(user.findPath("$ref").asText().substring(1));
    }

    @Test
    void bothRoutesOfACommandDescribeItsPayloadAndItsReply() {
        var document = rentals.root().get("/openapi.json").json();
        var own = document.path("paths").path("/verbs/Rental.ask").path("post");
        var about = document.path("paths").path("/db/Rental/{id}/ask").path("post");

        assertThat(schema(document, own.path("requestBody")).path("required")).hasToString("[\"id\",\"days\"]");
        assertThat(schema(document, about.path("requestBody")).path("required")).hasToString("[\"days\"]");
        assertThat(about.at("/responses/200/content")).isEqualTo(own.at("/responses/200/content"));
        var result = schema(document, own.at("/responses/200")).at("/properties/result");
        assertThat(schema(document, result).at("/properties/price/format").asText())
                .isEqualTo("decimal");
    }

    @Test
    void aCommandIsAnsweredOnceForAKeyAndRefusedAsAProblem() {
        var ask = "{'id':'%s','days':3}".formatted(rentals.rental(rentals.renter("Ada"), "'price':9.90"));
        var asker = rentals.with("write:Rental.ask");

        assertThat(asker.post("/verbs/Rental.ask", ask, "Idempotency-Key", "k").text())
                .contains("\"price\":29.70", "\"duplicate\":false");
        assertThat(asker.post("/verbs/Rental.ask", ask, "Idempotency-Key", "k").text())
                .contains("\"price\":29.70", "\"duplicate\":true");
        assertThat(asker.post("/verbs/Rental.ask", ask, "Prefer", "wait=0").status())
                .isEqualTo(202);
        assertThat(asker.post("/verbs/Rental.ask", "{'id':'none','days':3}").status())
                .isEqualTo(404);
        assertThat(asker.post("/verbs/Rental.ask", "{'id':'a','days':'x'}").at("/errors/0/pointer"))
                .isEqualTo("/days");
        assertThat(rentals.root().post("/verbs/Rental.aks", ask).text()).contains("Rental.ask");
    }

    @Test
    void aCallerSeesAndSendsOnlyTheVerbsOfItsRoles() {
        var asker = rentals.with("write:Rental.ask");

        assertThat(asker.get("/openapi.json").json().path("paths").fieldNames())
                .toIterable()
                .filteredOn(path -> path.startsWith("/verbs"))
                .containsExactly("/verbs/Rental.ask");
        assertThat(asker.post("/verbs/Invoice.create", "{'account':'a','amount':1}")
                        .status())
                .isEqualTo(403);
        assertThat(rentals.with("write")
                        .post("/verbs/API.called", "{'account':'a'}")
                        .status())
                .isEqualTo(403);
    }
}

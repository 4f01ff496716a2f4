package kontor.node.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.kernel.model.Json;
import org.junit.jupiter.api.Test;

class ChosenColumnsTest {
    private static final JsonNode ROW =
            Json.parse("{\"id\":\"1\",\"createdAt\":\"2026-01-02T03:04:05Z\",\"state\":{\"name\":\"Ada\"}}");

    private static List<String> columns(String... given) {
        return ChosenColumns.of(List.of(given), List.of(ROW), () -> List.of("name", "email"));
    }

    @Test
    void spacesInAListAreNoPartOfItsNames() {
        assertThat(columns("email", " name", "")).containsExactly("email", "name");
    }

    @Test
    void anUnknownFieldIsNamedWithTheNearest() {
        assertThatThrownBy(() -> columns("nmae")).hasMessage("there is no field 'nmae'; did you mean name?");
        assertThatThrownBy(() -> columns("telephone")).hasMessageContaining("the fields are name, email");
    }

    @Test
    void theMetadataOfARowIsAColumnToo() {
        assertThat(columns("createdAt")).containsExactly("createdAt");
        assertThat(ChosenColumns.value(ROW, "createdAt").asText()).isEqualTo("2026-01-02T03:04:05Z");
        assertThat(ChosenColumns.value(ROW, "name").asText()).isEqualTo("Ada");
    }
}

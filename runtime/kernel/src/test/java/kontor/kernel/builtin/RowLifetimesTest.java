package kontor.kernel.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import kontor.kernel.builtin.RowLifetimes.Row;
import kontor.kernel.builtin.RowLifetimes.Stage;
import kontor.kernel.model.Json;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.VocabularyIndex;
import org.junit.jupiter.api.Test;

class RowLifetimesTest {
    @Test
    void everyBuiltInNounDeclaresItsLifetime() {
        assertThat(new VocabularyIndex().nouns()).isNotEmpty().allMatch(noun -> RowLifetimes.has(noun.type()));
    }

    @Test
    void aMailThatAwaitsItsServerIsNotFinished() {
        assertThat(RowLifetimes.stage(new Row($.Delivery, Json.object().put("state", "held"))))
                .isEqualTo(Stage.OPEN);
        assertThat(RowLifetimes.stage(new Row($.Delivery, Json.object().put("state", "sent"))))
                .isEqualTo(Stage.FINISHED);
    }
}

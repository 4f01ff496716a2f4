package kontor.node.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.model.WebhookWords;
import kontor.sdk.builtin.VocabularyIndex;
import kontor.sdk.words.Event;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import org.junit.jupiter.api.Test;

class OlderWordsTest {
    record Own(String id) {}

    record Vocabulary(List<Noun<?>> nouns, List<Verb<?>> verbs) implements Index {}

    @Test
    void aBusinessKeepsItsWordsWhereWebhooksHaveTheirNames() {
        var own = new Vocabulary(
                List.of(new Noun<>("WebhookDelivery", Own.class)), List.of(new Event<>("Webhook.received", Own.class)));
        var model = ModelBuilder.build(List.of(new VocabularyIndex(), own), List.of(BuiltIn.class), _ -> "");
        assertThat(model.noun("WebhookDelivery").shape().type()).isEqualTo(Own.class);
        assertThat(model.verb("Webhook.received").external()).isTrue();
        assertThat(WebhookWords.receives(model)).isFalse();
        assertThat(WebhookWords.sends(model)).isFalse();
    }
}

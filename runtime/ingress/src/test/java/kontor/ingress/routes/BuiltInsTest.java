package kontor.ingress.routes;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.model.RuleModel;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.VocabularyIndex;
import org.junit.jupiter.api.Test;

class BuiltInsTest {
    private static final Model MODEL =
            ModelBuilder.build(List.of(new VocabularyIndex()), List.of(BuiltIn.class, Kontor.class), _ -> "");

    /** A business with the same name as the built-in one. */
    public static final class Kontor implements Business {
        final Rule second = on($.Payment.succeeded, _ -> {});
        final Rule first = on($.Payment.failed, _ -> {});
    }

    @Test
    void rulesOfABusinessComeFirstInTheirOwnOrder() {
        var rules = BuiltIns.rules(MODEL);
        assertThat(rules).extracting(RuleModel::name).startsWith("Kontor.second", "Kontor.first", "Kontor.write");
        assertThat(rules).hasSameElementsAs(MODEL.rules());
        assertThat(rules.stream().filter(rule -> !BuiltIns.has(rule))).hasSize(2);
    }

    @Test
    void theRulesAndWordsOfEveryNodeAreBuiltIn() {
        assertThat(MODEL.nouns()).isNotEmpty().allMatch(BuiltIns::has);
        assertThat(MODEL.verbs()).isNotEmpty().allMatch(BuiltIns::has);
    }
}

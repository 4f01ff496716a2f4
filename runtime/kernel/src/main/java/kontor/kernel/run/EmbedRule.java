package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.model.Shape;
import kontor.kernel.model.VerbModel;
import kontor.sdk.Retry;
import kontor.sdk.spi.Run;

/**
 * The rule that stores the embeddings of entities with searchable fields. A write that changes one of these fields
 * causes its message, and the rule embeds the entity's text as it is by then. The vector is stored under the entity's
 * version, so it is harmless to store it twice, or after the vector of a later write.
 */
public final class EmbedRule {
    /** The rule's name. */
    public static final String NAME = "Kontor.embed";

    private EmbedRule() {}

    /** Returns the rule's model. */
    public static RuleModel model() {
        return new RuleModel(
                NAME,
                "Kontor",
                new Listens.To(Meaning.TYPE, false),
                new RuleModel.Options(Retry.DEFAULT, null, false),
                "1",
                _ -> true,
                EmbedRule::embed);
    }

    /** Returns the rule's verb, which only the kernel sends. */
    public static VerbModel verb() {
        var shape = new Shape.Struct(Object.class, List.of(), true);
        return new VerbModel(Meaning.TYPE, VerbModel.Kind.EVENT, shape, "id", null, false);
    }

    /** Returns {@code {"version","numbers"}}; 0 numbers if the entity has no text or does not exist. */
    private static JsonNode embed(Message message) {
        var run = (KernelRun) Run.current();
        var data = message.data();
        return run.storeEmbedding(
                run.noun(data.get("noun").asText()), data.get("id").asText());
    }
}

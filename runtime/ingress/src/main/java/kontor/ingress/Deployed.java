package kontor.ingress;

import java.util.List;
import java.util.function.Function;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.release.Inventory;
import org.jspecify.annotations.Nullable;

/**
 * The release that the HTTP side serves.
 *
 * @param model its nouns, verbs and rules
 * @param does what a rule's code does, for the console's picture
 * @param inventory the store with its releases; null where none are kept
 * @param webhooks the node's webhooks
 */
public record Deployed(
        Model model,
        Function<RuleModel, List<Does>> does,
        @Nullable Inventory inventory,
        Webhooks webhooks) {
    /** Without webhooks. */
    public Deployed(Model model, Function<RuleModel, List<Does>> does, @Nullable Inventory inventory) {
        this(model, does, inventory, Webhooks.NONE);
    }

    /** The same with these webhooks. */
    public Deployed with(Webhooks other) {
        return new Deployed(model, does, inventory, other);
    }
}

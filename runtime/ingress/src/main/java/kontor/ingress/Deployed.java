package kontor.ingress;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import kontor.kernel.file.NoFiles;
import kontor.kernel.file.ServedFiles;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.release.Inventory;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The release that the HTTP API serves.
 *
 * @param model its nouns, verbs and rules
 * @param does returns the effects of a rule's code, for the console's diagram
 * @param inventory the store with its releases; null if releases are not stored
 * @param webhooks the node's webhooks
 * @param files the node's files
 * @param foresight the node's forecasts; null if it makes none
 * @param texts renders the file of a template with values
 */
public record Deployed(
        Model model,
        Function<RuleModel, List<Does>> does,
        @Nullable Inventory inventory,
        Webhooks webhooks,
        ServedFiles files,
        @Nullable Foresight foresight,
        BiFunction<String, Map<String, ?>, String> texts) {
    /** Creates one without templates. */
    public Deployed(
            Model model,
            Function<RuleModel, List<Does>> does,
            @Nullable Inventory inventory,
            Webhooks webhooks,
            ServedFiles files,
            @Nullable Foresight foresight) {
        this(model, does, inventory, webhooks, files, foresight, (file, _) -> {
            throw new KontorException(
                    Code.NO_TEMPLATE, "there is no template '" + file + "'; this server was given none");
        });
    }

    /** Creates one without forecasts. */
    public Deployed(
            Model model,
            Function<RuleModel, List<Does>> does,
            @Nullable Inventory inventory,
            Webhooks webhooks,
            ServedFiles files) {
        this(model, does, inventory, webhooks, files, null);
    }

    /** Creates one without files. */
    public Deployed(
            Model model, Function<RuleModel, List<Does>> does, @Nullable Inventory inventory, Webhooks webhooks) {
        this(model, does, inventory, webhooks, NoFiles.GIVEN);
    }

    /** Creates one without webhooks. */
    public Deployed(Model model, Function<RuleModel, List<Does>> does, @Nullable Inventory inventory) {
        this(model, does, inventory, Webhooks.NONE);
    }

    /** Returns a copy with these webhooks. */
    public Deployed with(Webhooks other) {
        return new Deployed(model, does, inventory, other, files, foresight, texts);
    }

    /** Returns a copy with these files. */
    public Deployed withFiles(ServedFiles other) {
        return new Deployed(model, does, inventory, webhooks, other, foresight, texts);
    }

    /** Returns a copy with these forecasts. */
    public Deployed withForesight(Foresight other) {
        return new Deployed(model, does, inventory, webhooks, files, other, texts);
    }

    /** Returns a copy with these templates. */
    public Deployed withTexts(BiFunction<String, Map<String, ?>, String> other) {
        return new Deployed(model, does, inventory, webhooks, files, foresight, other);
    }
}

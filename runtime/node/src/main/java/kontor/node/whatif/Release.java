package kontor.node.whatif;

import java.util.Optional;
import java.util.function.Function;
import kontor.kernel.model.Model;
import kontor.kernel.provision.Settings;

/**
 * The code that runs in a copy.
 *
 * @param model its nouns, verbs and rules
 * @param settings the settings for the runs that have recorded none
 * @param kept loads an earlier release by its id; empty if its runs cannot be continued
 */
public record Release(Model model, Settings settings, Function<String, Optional<Model>> kept) {}

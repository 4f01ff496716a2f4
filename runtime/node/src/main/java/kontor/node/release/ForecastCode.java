package kontor.node.release;

import java.util.List;
import java.util.function.Supplier;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.model.Model;
import kontor.kernel.provision.Settings;
import kontor.node.whatif.Release;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Loads the code for a node's forecast a second time. A thread does not show whom it works for, so only classes of their own let the fence
 * stop a forecast's calls without stopping those of production. It also keeps a forecast away from production's static fields.
 */
final class ForecastCode implements Supplier<Release> {
    private final ReleaseLoader shared;
    private final Model model;
    private final BusinessCode code;
    private final Settings settings;
    private final boolean hasJars;
    private final List<String> businesses;

    ForecastCode(ReleaseLoader shared, ReleaseLoader.Loaded running, Model model, Settings settings) {
        this.shared = shared;
        this.model = model;
        this.code = running.code;
        this.hasJars = !running.businesses.copies().isEmpty();
        this.businesses = namesIn(running);
        this.settings = settings;
    }

    // The model is a new one, which forwards nothing to subscribers.
    @Override
    public Release get() {
        var own = shared.separate();
        var loaded = hasJars ? load(own) : null;
        if (loaded == null) {
            requireNoEffects();
        }
        var copy = (loaded == null ? model : loaded.code.model()).in(model.deployment());
        return new Release(copy, settings, id -> own.modelIfKept(id, copy));
    }

    // The fence stops a constructor that has an effect outside.
    private ReleaseLoader.@Nullable Loaded load(ReleaseLoader own) {
        try {
            var loaded = own.get(model.release());
            // A program that embeds a node may have chosen among the businesses of its jars.
            return namesIn(loaded).equals(businesses) ? loaded : null;
        } catch (KontorException e) {
            if (Code.RELEASE_NOT_LOADED.is(e.code())) {
                return null;
            }
            throw e;
        }
    }

    private static List<String> namesIn(ReleaseLoader.Loaded release) {
        return release.businesses.classes().stream().map(Class::getName).toList();
    }

    private void requireNoEffects() {
        var calls = code.outsideCalls().stream()
                .filter(call -> call.rule() != null
                        && call.reach() != null
                        && call.reach().hasEffect())
                .map(call -> call.rule() + " calls " + call.located())
                .distinct()
                .toList();
        if (!calls.isEmpty()) {
            throw new KontorException(
                    Code.FORECAST_NOT_ISOLATED,
                    "no forecast was made, because the release cannot be loaded in isolation, and a forecast could really make these"
                            + " calls: " + String.join(", ", calls) + ". Move them into step(...)");
        }
    }
}

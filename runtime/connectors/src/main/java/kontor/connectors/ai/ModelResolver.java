package kontor.connectors.ai;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kontor.connectors.ai.AiSettings.Provider;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.model.Nearest;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves the model that a rule names to its provider. */
final class ModelResolver {
    private static final Logger LOG = LoggerFactory.getLogger(ModelResolver.class);

    private final AiSettings settings;
    private final Consumer<String> warnings;
    private final Map<String, Provider> reachable;
    private final @Nullable Served fallback;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** Fails with KON-4401 if the provider of the default model is ambiguous. */
    ModelResolver(AiSettings settings) {
        this(settings, warning -> LOG.warn("{} {}", Code.MODEL_REPLACED, warning));
    }

    ModelResolver(AiSettings settings, Consumer<String> warnings) {
        this.warnings = warnings;
        this.settings = settings;
        this.reachable = settings.reachable();
        this.fallback = reachable.isEmpty() ? null : fallback();
    }

    /** Whether no provider is configured. */
    boolean isEmpty() {
        return reachable.isEmpty();
    }

    /** Returns the provider of a resolved model. */
    Provider provider(Served served) {
        return Objects.requireNonNull(reachable.get(served.provider()));
    }

    /**
     * Resolves a name. One that no provider serves, or that its vendor has retired, falls back to the default model, which is logged
     * once.
     */
    Served find(@Nullable String name) {
        var served = configured(name);
        if (!isRetired(served)) {
            return served;
        }
        var other = fallback == null || isRetired(fallback) ? successor(served.name()) : fallback;
        return other == null ? served : inPlaceOf(served.name(), other);
    }

    private boolean isRetired(Served served) {
        return Vendor.thatRetired(served.name()) != null && provider(served).followsRetirements();
    }

    private @Nullable Served successor(@Nullable String name) {
        var vendor = name == null ? null : Vendor.thatRetired(name);
        return vendor == null ? null : named(vendor.current());
    }

    private Served inPlaceOf(@Nullable String name, Served other) {
        if (name != null && warned.add(name)) {
            warnings.accept(
                    (Vendor.thatRetired(name) == null ? "no configured provider serves" : "its vendor has retired")
                            + " the model '" + name + "'; " + other.name() + " answers in its place; "
                            + Nearest.hint(name, known(), "ai.models in conf/kontor.conf maps models to providers"));
        }
        return other;
    }

    private Served configured(@Nullable String name) {
        var named = name == null ? null : named(name);
        if (named != null) {
            return named;
        }
        var other = fallback == null ? successor(name) : fallback;
        if (other != null) {
            return other.name().equals(name) ? other : inPlaceOf(name, other);
        }
        var only = only();
        if (name != null && only != null) {
            return new Served(only, name, null, null);
        }
        throw new KontorException(
                Code.MODEL_NOT_SERVED,
                (name == null ? "no model is named" : "no configured provider serves the model '" + name + "'")
                        + " and there is no default; set ai.default (or KONTOR_AI_MODEL) to "
                        + (known().isEmpty()
                                ? "a model of " + String.join(" or ", reachable.keySet())
                                : "one of " + String.join(", ", known())));
    }

    private @Nullable Served named(String name) {
        var served = settings.models().get(name);
        if (served != null && reachable.containsKey(served.provider())) {
            return served;
        }
        var slash = name.indexOf('/');
        return slash > 0 && reachable.containsKey(name.substring(0, slash))
                ? new Served(name.substring(0, slash), name.substring(slash + 1), null, null)
                : null;
    }

    private @Nullable Served fallback() {
        if (settings.model() == null) {
            var known = known();
            // The user's own entry for a retired name comes before the built-in successor.
            known().stream()
                    .map(Vendor::thatRetired)
                    .filter(Objects::nonNull)
                    .forEach(vendor -> known.remove(vendor.current()));
            return known.size() == 1 ? settings.models().get(known.first()) : null;
        }
        var named = named(settings.model());
        if (named != null) {
            return named;
        }
        var only = only();
        if (only == null) {
            throw new KontorException(
                    Code.AMBIGUOUS_MODEL,
                    "several providers are configured, and ai.models does not say which one serves the default model '"
                            + settings.model() + "'; write it as provider/name, as "
                            + reachable.keySet().iterator().next() + "/"
                            + settings.model());
        }
        return new Served(only, settings.model(), null, null);
    }

    private @Nullable String only() {
        return reachable.size() == 1 ? reachable.keySet().iterator().next() : null;
    }

    // The names of the models that have a provider.
    private TreeSet<String> known() {
        var names = new TreeSet<String>();
        settings.models().forEach((name, served) -> {
            if (reachable.containsKey(served.provider())) {
                names.add(name);
            }
        });
        return names;
    }
}

package kontor.templates;

import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.run.TemplateOwner;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The templates of the businesses on one class path, of which each gets those of its own jar; see docs/add/teams.md. */
@ApiStatus.Internal
public final class BusinessTemplates {
    /** The template with which a business replaces the built-in text of a task's email. */
    public static final String TASK = "kontor-task";

    private static final String BUILT_IN = "kontor-";
    private static final Set<String> MISFITS = Code.ids(Code.NO_TEMPLATE, Code.TEMPLATE_VALUE_MISSING);

    private final List<Class<?>> businesses;
    private final Map<Class<?>, TemplateScope> scopes = new LinkedHashMap<>();
    private final Map<TemplateScope, MailTemplates> engines = new ConcurrentHashMap<>();
    private final Function<TemplateScope, MailTemplates> newEngine;

    /** A jar, and the libraries that came with it. */
    public record Bundle(URL jar, List<URL> libraries) {}

    /** A library that is in no bundle belongs to all businesses. The files of the folder take precedence for all. */
    public BusinessTemplates(
            ClassLoader loader,
            List<? extends Class<?>> businesses,
            List<Bundle> bundles,
            @Nullable Path folder,
            MailTemplates.Decoder decoder) {
        this.businesses =
                businesses.stream().filter(type -> type != BuiltIn.class).collect(Collectors.toUnmodifiableList());
        this.newEngine = scope -> new MailTemplates(new TemplateFiles(List.of(loader), scope, folder, decoder));
        var claimed = new HashSet<String>();
        this.businesses.forEach(business -> claimed.addAll(withLibraries(homeOf(business, bundles), bundles)));
        for (var business : this.businesses) {
            var home = homeOf(business, bundles);
            var foreign = new HashSet<>(claimed);
            foreign.removeAll(withLibraries(home, bundles));
            scopes.put(business, foreign.isEmpty() ? TemplateScope.ALL : new TemplateScope(home, foreign));
        }
    }

    // A library may bring a whole business, whose templates the jar around it replaces.
    private static List<String> homeOf(Class<?> business, List<Bundle> bundles) {
        var source = business.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            return List.of();
        }
        var own = place(source.getLocation());
        var around = bundles.stream()
                .filter(bundle -> bundle.libraries().stream()
                        .map(BusinessTemplates::place)
                        .anyMatch(own::equals))
                .map(bundle -> place(bundle.jar()));
        return Stream.concat(around, Stream.of(own)).toList();
    }

    private static Set<String> withLibraries(List<String> home, List<Bundle> bundles) {
        var all = new HashSet<>(home);
        bundles.stream()
                .filter(bundle -> home.contains(place(bundle.jar())))
                .forEach(bundle -> bundle.libraries().forEach(library -> all.add(place(library))));
        return all;
    }

    // In a test, a project's classes, resources and tests are in separate folders of its build.
    private static String place(URL location) {
        var text = location.toString();
        return text.endsWith("/")
                ? text.replaceFirst("(/target/)(test-)?classes/$|(/build/)classes/\\w+/\\w+/$", "$1$3")
                : "jar:" + text + "!/";
    }

    /** Like the other {@code render}, without older releases. */
    public <T> T render(TemplateOwner owner, String name, Function<MailTemplates, T> rendering) {
        return render(owner, name, rendering, Stream::empty);
    }

    /**
     * Renders with the owner's newest template that fits, since a run of an older release may name a removed template, or pass fields under
     * their earlier names. Only an owner that has never had the template gets that of another business. Refused like
     * {@link MailTemplates#render}, and with KON-1144 if several other businesses have different ones.
     */
    public <T> T render(
            TemplateOwner owner,
            String name,
            Function<MailTemplates, T> rendering,
            Supplier<Stream<BusinessTemplates>> older) {
        if (!owner.equals(TemplateOwner.NOBODY)) {
            try {
                return fitting(release -> release.own(owner, name, rendering), older);
            } catch (KontorException misfit) {
                if (!Code.NO_TEMPLATE.is(misfit.code()) || name.equals(TASK)) {
                    throw misfit;
                }
            }
        }
        return fitting(release -> release.anybodys(name, rendering), older);
    }

    private <T> T fitting(Function<BusinessTemplates, T> rendering, Supplier<Stream<BusinessTemplates>> older) {
        try {
            return rendering.apply(this);
        } catch (KontorException misfit) {
            if (!MISFITS.contains(misfit.code())) {
                throw misfit;
            }
            return older.get()
                    .flatMap(release -> attempt(() -> rendering.apply(release)).stream())
                    .findFirst()
                    .orElseThrow(() -> misfit);
        }
    }

    private static <T> Optional<T> attempt(Supplier<T> rendering) {
        try {
            return Optional.of(rendering.get());
        } catch (KontorException misfit) {
            return Optional.empty();
        }
    }

    private <T> T own(TemplateOwner owner, String name, Function<MailTemplates, T> rendering) {
        var scope = owner.among(businesses) instanceof Class<?> business ? scopes.get(business) : null;
        if (scope == null) {
            throw new KontorException(
                    Code.NO_TEMPLATE, "there is no template '" + name + "', because its business is gone");
        }
        return rendering.apply(engine(scope));
    }

    private <T> T anybodys(String name, Function<MailTemplates, T> rendering) {
        if (Set.copyOf(scopes.values()).size() <= 1 || (name.startsWith(BUILT_IN) && !name.equals(TASK))) {
            return rendering.apply(engine(TemplateScope.ALL));
        }
        var texts = new LinkedHashMap<T, String>();
        var misfits = new ArrayList<KontorException>();
        scopes.forEach((business, scope) -> {
            try {
                texts.putIfAbsent(rendering.apply(engine(scope)), business.getSimpleName());
            } catch (KontorException e) {
                // Without a template, a business has the built-in text for tasks, which is a different one.
                if (!MISFITS.contains(e.code()) || name.equals(TASK)) {
                    throw e;
                }
                misfits.add(Code.NO_TEMPLATE.is(e.code()) ? misfits.size() : 0, e);
            }
        });
        if (texts.size() > 1) {
            throw ambiguous(name, "the businesses " + String.join(" and ", texts.values()));
        }
        return texts.keySet().stream().findFirst().orElseThrow(misfits::getFirst);
    }

    static KontorException ambiguous(String name, String holders) {
        return new KontorException(
                Code.AMBIGUOUS_TEMPLATE,
                "the template '" + name + "' differs between " + holders + ", and none of them has asked for this text;"
                        + " put it into the jar of the rule that uses it, or give the templates different names");
    }

    private MailTemplates engine(TemplateScope scope) {
        return engines.computeIfAbsent(scope, newEngine);
    }
}

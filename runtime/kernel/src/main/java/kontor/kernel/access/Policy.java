package kontor.kernel.access;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.access.Permission.Operation;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.VerbModel;
import org.jspecify.annotations.Nullable;

/** Resolves roles against one release. A permission follows a renamed noun, verb or business, under all of its names. */
public final class Policy {
    /** Tokens can combine roles in any number of ways. */
    private static final int MAX_CACHED = 10_000;

    private final Roles roles;
    private final Model model;
    private final Function<RuleModel, List<Does>> does;
    private final Map<List<String>, Rights> cache = new ConcurrentHashMap<>();

    /** Creates a policy; {@code does} returns the nouns and verbs that a rule's code uses. */
    public Policy(Roles roles, Model model, Function<RuleModel, List<Does>> does) {
        this.roles = roles;
        this.model = model;
        this.does = does;
    }

    /** Returns the combined rights of these roles. */
    public Rights rights(List<String> names) {
        var known = cache.get(names);
        if (known != null) {
            return known;
        }
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        var rights = resolve(roles.permissions(names));
        cache.put(List.copyOf(names), rights);
        return rights;
    }

    /** Returns the rights that these permissions give. */
    public Rights resolve(List<Permission> given) {
        if (given.contains(Permission.ADMINISTER)) {
            return Rights.ALL;
        }
        var all = new HashSet<Permission>();
        for (var permission : given) {
            var operations = permission.operation() == Operation.ADMINISTER
                    ? List.of(Operation.values())
                    : List.of(permission.operation());
            operations.forEach(operation -> add(new Permission(operation, permission.scope(), permission.name()), all));
        }
        return new Rights(all);
    }

    private void add(Permission permission, Set<Permission> all) {
        var operation = permission.operation();
        var name = permission.name();
        all.add(permission);
        switch (permission.scope()) {
            case ALL, NODE -> {}
            case NOUN -> addNoun(operation, model.noun(name), all);
            case VERB -> addVerb(operation, model.verb(name), all);
            case VERBS_OF_NOUN ->
                verbsOf(name)
                        .filter(verb -> !Rights.mustBeNamed(Permission.verb(operation, verb.name())))
                        .forEach(verb -> addVerb(operation, verb, all));
            case BUSINESS -> {
                var business = business(name);
                all.add(Permission.business(operation, business));
                model.rulesOf(business).values().forEach(rule -> addRule(operation, rule, all));
            }
        }
    }

    /** Returns a business's name in this release. A name that a business has now always means that one. */
    private String business(String name) {
        return model.businesses().contains(name)
                ? name
                : model.lineage().namesOfBusiness(name).stream()
                        .filter(model.businesses()::contains)
                        .findFirst()
                        .orElse(name);
    }

    private static void addNoun(Operation operation, @Nullable NounModel noun, Set<Permission> all) {
        if (noun != null) {
            all.add(Permission.noun(operation, noun.name()));
            noun.names().forEach(name -> all.add(Permission.noun(operation, name)));
        }
    }

    private void addVerb(Operation operation, @Nullable VerbModel verb, Set<Permission> all) {
        if (verb != null && verb.external()) {
            all.add(Permission.verb(operation, verb.name()));
            model.lineage().spellings(verb.name()).forEach(name -> all.add(Permission.verb(operation, name)));
        }
    }

    private Stream<VerbModel> verbsOf(String noun) {
        return model.verbs().stream()
                .filter(VerbModel::external)
                .filter(verb ->
                        model.lineage().spellings(verb.name()).stream().anyMatch(name -> name.startsWith(noun + ".")));
    }

    // Built-in nouns and verbs are shared by all businesses, so no business includes them.
    private void addRule(Operation operation, RuleModel rule, Set<Permission> all) {
        if (rule.listens() instanceof RuleModel.Listens.To to) {
            addVerb(operation, ownVerb(to.type()), all);
        }
        for (var effect : does.apply(rule)) {
            if (effect.kind().equals("writes")) {
                var noun = model.noun(effect.target().split("\\.", 2)[0]);
                addNoun(operation, noun == null || noun.shape().isBuiltIn() ? null : noun, all);
            } else if (effect.kind().equals("waits")
                    || (effect.kind().equals("sends") && operation == Operation.READ)) {
                addVerb(operation, ownVerb(effect.target()), all);
            }
        }
    }

    private @Nullable VerbModel ownVerb(String type) {
        var verb = model.verb(type);
        return verb == null || verb.shape().isBuiltIn() ? null : verb;
    }

    /** Returns why a permission grants nothing in this release, or null if its target exists. */
    public @Nullable String unknownTarget(Permission permission) {
        var name = permission.name();
        return switch (permission.scope()) {
            case ALL, NODE -> null;
            case NOUN ->
                model.noun(name) != null
                        ? null
                        : verbsOf(name).findAny().isPresent()
                                ? name + " has no entities; its verbs are " + name + ".*"
                                : missing("noun", name, model.nouns().stream().map(NounModel::name));
            case VERB ->
                isExternal(model.verb(name))
                        ? null
                        : missing(
                                "verb",
                                name,
                                model.verbs().stream()
                                        .filter(VerbModel::external)
                                        .map(VerbModel::name));
            case VERBS_OF_NOUN -> verbsOf(name).findAny().isPresent() ? null : "there is no verb of '" + name + "'";
            case BUSINESS ->
                model.businesses().contains(business(name))
                        ? null
                        : missing("business", name, model.businesses().stream());
        };
    }

    private static boolean isExternal(@Nullable VerbModel verb) {
        return verb != null && verb.external();
    }

    private static String missing(String kind, String name, Stream<String> known) {
        return "there is no " + kind + " '" + name + "'; "
                + Nearest.hint(name, known.toList(), "GET /db and GET /rules list the names");
    }
}

package kontor.kernel.model;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Migration;
import kontor.sdk.Policy;
import kontor.sdk.Rule;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Collector;
import kontor.sdk.spi.EagerResource;
import kontor.sdk.words.RuleSet;

/** Finds the rules, policies and migrations in the fields of a business and of its nested classes. */
final class RuleFields {
    private final Map<String, Rule> rules = new LinkedHashMap<>();

    private final List<List<String>> names = new ArrayList<>();
    private final Map<String, Edition> editions = new HashMap<>();
    private final Map<String, Policy> policies = new TreeMap<>();

    private final Map<String, Migration> migrations = new LinkedHashMap<>();
    private final Map<String, EagerResource> resources = new LinkedHashMap<>();

    private RuleFields() {}

    /** A business and its rules, policies and eager resources by name, with all names of each rule, oldest first, and the editions of the rules of libraries. */
    record BusinessRules(
            Business business,
            Map<String, Rule> rules,
            List<List<String>> names,
            Map<String, Policy> policies,
            Map<String, Migration> migrations,
            Map<String, EagerResource> resources,
            Map<String, Edition> editions) {}

    static BusinessRules of(Class<? extends Business> type) {
        var fields = new RuleFields();
        var collected = Collector.collecting(() -> {
            var business = (Business) instance(type);
            var paths = Shapes.names(type, type.getSimpleName());
            fields.read(type, business, paths);
            fields.nested(type, paths);
            return business;
        });
        fields.refuseUnassigned(type, collected.made());
        return new BusinessRules(
                collected.value(),
                fields.rules,
                fields.names,
                fields.policies,
                fields.migrations,
                fields.resources,
                fields.editions);
    }

    private void nested(Class<?> outer, List<String> paths) {
        for (var inner : declared(outer)) {
            var holds = !inner.isInterface()
                    && !inner.isRecord()
                    && !inner.isEnum()
                    && Modifier.isStatic(inner.getModifiers());
            if (holds) {
                var name = below(paths, inner, inner.getSimpleName());
                if (hasDeclarations(inner)) {
                    read(inner, instance(inner), name);
                }
                nested(inner, name);
            }
        }
    }

    // Reflection guarantees no order. Sorting by name gives every node the same one.
    private static List<Class<?>> declared(Class<?> outer) {
        var classes = new ArrayList<>(List.of(outer.getDeclaredClasses()));
        classes.sort(java.util.Comparator.comparing(Class::getName));
        return classes;
    }

    private static boolean hasDeclarations(Class<?> type) {
        for (var field : type.getDeclaredFields()) {
            if (Rule.class.isAssignableFrom(field.getType())
                    || RuleSet.class.isAssignableFrom(field.getType())
                    || Policy.class.isAssignableFrom(field.getType())
                    || field.getType() == Migration.class) {
                return true;
            }
        }
        return false;
    }

    private void read(Class<?> type, Object holder, List<String> paths) {
        for (var field : type.getDeclaredFields()) {
            if (Rule.class.isAssignableFrom(field.getType())) {
                var all = below(paths, field, field.getName());
                names.add(all);
                rules.put(all.getLast(), (Rule) value(field, holder, "rule", "on(...) or every(...)"));
            } else if (RuleSet.class.isAssignableFrom(field.getType())) {
                readSet(
                        (RuleSet) value(field, holder, "rule set", "the object of its library"),
                        below(paths, field, field.getName()));
            } else if (Policy.class.isAssignableFrom(field.getType())) {
                policies.put(paths.getLast() + "." + field.getName(), (Policy)
                        value(field, holder, "policy", "Policy.forRole(...)"));
            } else if (field.getType() == Migration.class) {
                migrations.put(paths.getLast() + "." + field.getName(), (Migration)
                        value(field, holder, "migration", "Migration.fill(...)"));
            }
        }
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            readResources(owner, holder, paths.getLast());
        }
    }

    private void readSet(RuleSet set, List<String> paths) {
        new TreeMap<>(set.rules()).forEach((name, rule) -> {
            var all = paths.stream().map(path -> path + "." + name).toList();
            names.add(all);
            rules.put(all.getLast(), rule);
            editions.put(all.getLast(), Edition.of(set.getClass()));
        });
    }

    private void readResources(Class<?> owner, Object holder, String path) {
        for (var field : owner.getDeclaredFields()) {
            try {
                if (field.getType() == Supplier.class
                        && field.trySetAccessible()
                        && field.get(holder) instanceof EagerResource resource
                        && resource.register()) {
                    resources.put(path + "." + field.getName(), resource);
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Returns the paths of a member, the current one last. An earlier name with a dot is a complete path. */
    private static List<String> below(List<String> paths, AnnotatedElement member, String name) {
        var all = new LinkedHashSet<String>();
        paths.forEach(
                path -> Shapes.names(member, name).forEach(one -> all.add(one.contains(".") ? one : path + "." + one)));
        all.addLast(paths.getLast() + "." + name);
        return List.copyOf(all);
    }

    private static Object value(Field field, Object holder, String kind, String expected) {
        try {
            field.setAccessible(true);
            var value = field.get(holder);
            if (value == null) {
                throw new KontorException(
                        Code.BUSINESS_NOT_CREATED, "the " + kind + " field " + field + " is null; give it " + expected);
            }
            return value;
        } catch (IllegalAccessException | InaccessibleObjectException e) {
            throw new KontorException(
                    Code.BUSINESS_NOT_CREATED,
                    "the " + kind + " field " + field + " cannot be read; make its class public",
                    e);
        }
    }

    private static Object instance(Class<?> type) {
        try {
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new KontorException(
                    Code.BUSINESS_NOT_CREATED,
                    type.getName() + " cannot be constructed; a business and the classes that hold its rules need a"
                            + " constructor without parameters that does not fail: " + cause(e),
                    e);
        }
    }

    private static Throwable cause(ReflectiveOperationException e) {
        return e.getCause() == null ? e : e.getCause();
    }

    private void refuseUnassigned(Class<?> type, List<Rule> made) {
        var kept = new IdentityHashMap<Rule, String>();
        rules.forEach((name, rule) -> kept.put(rule, name));
        var lost = made.stream().filter(rule -> !kept.containsKey(rule)).count();
        if (lost > 0) {
            throw new KontorException(
                    Code.RULE_WITHOUT_FIELD,
                    type.getName() + " makes " + lost + " rule(s) that no field keeps; write"
                            + " `final Rule name = on(...)` so that each has a name");
        }
    }
}

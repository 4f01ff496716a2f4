package kontor.kernel.lint;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kontor.kernel.builtin.BuiltIn;
import kontor.sdk.Business;
import org.jspecify.annotations.Nullable;

/** Finds the {@link OutsideCall}s of businesses in their class files, without executing any of their code. */
public final class OutsideScan {
    private final ClassIndex classes;
    private final UseIndex uses;
    private final CallWalk loading;
    private final Map<String, Use.Field> ruleFields = new HashMap<>();

    /**
     * Reads the code that loading the businesses executes.
     *
     * @param files returns the bytes of a class by its internal name, or null if there is no such class
     */
    public OutsideScan(
            Collection<? extends Class<? extends Business>> businesses, Function<String, byte @Nullable []> files) {
        var authors = businesses.stream().filter(type -> type != BuiltIn.class).toList();
        this.classes = new ClassIndex(
                new ClassFiles(files), authors.stream().map(OutsideScan::name).toList());
        this.uses = new UseIndex(classes);
        this.loading = new CallWalk(classes, uses);
        for (var business : authors) {
            var name = name(business);
            holder(name, business.getSimpleName());
            loading.construct(name);
            for (var nested : nested(name)) {
                if (holder(
                        nested,
                        business.getSimpleName()
                                + nested.substring(name.length()).replace('$', '.'))) {
                    loading.construct(nested);
                }
            }
        }
        loading.finish();
    }

    private static String name(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private List<String> nested(String outer) {
        var all = new ArrayList<String>();
        var type = classes.type(outer);
        if (type != null) {
            for (var inner : declared(type)) {
                all.add(inner);
                all.addAll(nested(inner));
            }
        }
        return all;
    }

    private static List<String> declared(ClassModel outer) {
        return outer.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(attribute -> attribute.classes().stream())
                .filter(inner ->
                        inner.outerClass().filter(outer.thisClass()::equals).isPresent())
                .map(inner -> inner.innerClass().asInternalName())
                .toList();
    }

    /** Notes the rules that a class holds; returns whether there are any. */
    private boolean holder(String name, String path) {
        var type = classes.type(name);
        var fields = type == null
                ? List.<Use.Field>of()
                : type.fields().stream()
                        .map(field -> new Use.Field(
                                name,
                                field.fieldName().stringValue(),
                                field.fieldType().stringValue()))
                        .filter(Use.Field::holdsRule)
                        .toList();
        fields.forEach(field -> ruleFields.put(path + "." + field.name(), field));
        return !fields.isEmpty();
    }

    /** Returns the calls of the constructors and static initialisers. */
    public List<OutsideCall> loading() {
        return loading.found();
    }

    /** Returns the calls of a rule's body, and of the other lambdas of its declaration, such as {@code when}. */
    List<OutsideCall> rule(String name, Object lambda) {
        var walk = loading.forRule(name);
        var body = RuleCode.body(lambda);
        if (body == null) {
            classes.methods(name(lambda.getClass()), "run").forEach(method -> walk.begin(method.key()));
        } else {
            walk.begin(body);
        }
        var field = ruleFields.get(name);
        if (field != null) {
            uses.heldBy(field).forEach(walk::begin);
        }
        walk.finish();
        return walk.found();
    }
}

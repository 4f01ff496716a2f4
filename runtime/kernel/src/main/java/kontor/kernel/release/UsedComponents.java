package kontor.kernel.release;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kontor.kernel.model.DataUse;
import kontor.kernel.model.FieldMigration;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;
import kontor.kernel.model.VerbModel;
import org.jspecify.annotations.Nullable;

/** Predicts from its manifest whether the rule of a retained release can still use the data of a new one. */
final class UsedComponents {
    private static final List<String> WIDENING = List.of("integer32", "integer64", "number", "decimal");
    private static final Pattern NESTED = Pattern.compile("(\\w+)=");

    private UsedComponents() {}

    /** Returns why it cannot, or null if it can. */
    static @Nullable String obstacle(Manifest own, Manifest.Rule rule, Model model) {
        var uses = rule.uses() == null ? allOf(own, rule) : rule.uses();
        for (var word : uses.entrySet()) {
            var shape = shapeOf(word.getKey(), model);
            for (var component : word.getValue().entrySet()) {
                var problem = shape == null
                        ? null
                        : problem(
                                DataUse.fieldAt(shape, component.getKey()), component.getValue(), rule.uses() == null);
                if (problem != null) {
                    return "its own code " + (rule.uses() == null ? "may use " : "uses ") + word.getKey() + "."
                            + component.getKey() + ", which " + problem;
                }
            }
        }
        return null;
    }

    /** Returns the fields, as {@code Noun.field}, that the rule does not know, and whose migrations read a field that it changes. */
    static List<String> staleFills(Manifest own, Manifest.Rule rule, Model model) {
        var stale = new ArrayList<String>();

        for (var noun : model.nouns()) {
            var known = Manifest.under(noun.names(), own.nouns());
            for (var migration : FieldMigration.all(noun.shape())) {
                if (known != null
                        && Manifest.under(migration.in(noun.shape()).names(), known) == null
                        && (rule.uses() == null
                                ? !Collections.disjoint(rule.words(), noun.names())
                                : changes(
                                        rule.uses()
                                                .getOrDefault(Manifest.CHANGED, Map.of())
                                                .keySet(),
                                        noun,
                                        migration))) {
                    stale.add(noun.name() + "." + migration.field());
                }
            }
        }
        return stale;
    }

    private static boolean changes(Set<String> fields, NounModel noun, FieldMigration migration) {
        return fields.stream()
                .map(field -> field.split("\\.", 2))
                .anyMatch(field -> noun.names().contains(field[0])
                        && migration.reads().contains(Translation.path(noun.shape(), field[1])));
    }

    // The manifests of earlier versions only say which words a rule names.
    private static Map<String, Map<String, String>> allOf(Manifest own, Manifest.Rule rule) {
        var all = new TreeMap<>(own.verbs());
        all.keySet().retainAll(own.awaited());
        all.putAll(own.nouns());
        all.keySet().retainAll(rule.words());
        return all;
    }

    private static @Nullable Shape shapeOf(String word, Model model) {
        if (word.endsWith(Manifest.REPLY)) {
            var command = model.verb(word.replace(Manifest.REPLY, ""));
            return command == null ? null : command.reply();
        }
        if (model.noun(word) instanceof NounModel noun) {
            return noun.shape();
        }
        return model.verb(word) instanceof VerbModel verb ? verb.shape() : null;
    }

    private static @Nullable String problem(@Nullable FieldShape field, String before, boolean mayUseParts) {
        if (field == null) {
            return "is gone";
        }
        if (mayUseParts && NESTED.matcher(before).results().anyMatch(part -> !hasPart(field.shape(), part.group(1)))) {
            return "has lost a component";
        }
        var now = Manifest.type(field);
        if (!before.isEmpty() && !Manifest.isOptional(before) && Manifest.isOptional(now)) {
            return "can be null in the new release";
        }
        return width(before) >= 0 && width(now) > width(before)
                ? "can have values that its old type cannot hold"
                : null;
    }

    private static boolean hasPart(Shape shape, String name) {
        return DataUse.element(shape) instanceof Shape.Struct record
                && (record.field(name) != null
                        || record.fields().stream().anyMatch(field -> hasPart(field.shape(), name)));
    }

    private static int width(String type) {
        return WIDENING.indexOf(type.replaceAll("(list|object) of |\\?", ""));
    }
}

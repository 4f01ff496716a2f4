package kontor.kernel.personal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.HiddenAnnotations;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.sdk.Default;
import kontor.sdk.KontorException;
import kontor.sdk.Personal;
import kontor.sdk.Was;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Reports the {@link HiddenAnnotations} of a model. */
@ApiStatus.Internal
public final class IgnoredAnnotations {
    /** The problems, each with the record whose edition decides about it. */
    private final Map<String, Class<?>> found = new LinkedHashMap<>();

    private IgnoredAnnotations(Model model) {
        var personal = model.personal();
        model.nouns().forEach(noun -> search(noun.shape(), personal.ofNoun(noun.name())));
        for (var verb : model.verbs()) {
            if (verb.external()) {
                search(verb.shape(), personal.ofPayload(verb.name()));
            }
            if (verb.reply() instanceof Shape.Struct reply) {
                search(reply, personal.ofAnswer(verb.name()));
            }
        }
    }

    /** Refuses (KON-1723) a model that has one in edition 2. A retained release is not asked, so that its runs can end. */
    public static void refuse(Model model) {
        new IgnoredAnnotations(model).found.forEach((problem, record) -> {
            if (model.editionOf(record).refusesIgnoredAnnotations()) {
                throw new KontorException(Code.ANNOTATION_IN_TYPE_ARGUMENT, problem);
            }
        });
    }

    /** Describes those of a model in edition 1. */
    public static List<String> problems(Model model) {
        return List.copyOf(new IgnoredAnnotations(model).found.keySet());
    }

    /** Returns the {@link #problems}, each after its code. */
    public static List<String> warnings(Model model) {
        return problems(model).stream()
                .map(problem -> Code.ANNOTATION_IN_TYPE_ARGUMENT + " " + problem)
                .toList();
    }

    private void search(Shape.Struct record, @Nullable Layout layout) {
        for (var field : record.fields()) {
            var place = record.word() + "." + field.name();
            var member = layout == null ? null : layout.member(field.name());
            if (member == null || member.parts() != null) {
                for (var part : new HiddenAnnotations(Personal.class).in(record, field)) {
                    var effect = " is @Personal, but is neither encrypted nor erased in ";
                    add(record, part + effect + place, "Mark " + place + " as @Personal, or use");
                }
            }
            for (var annotation : List.of(Was.class, Default.class)) {
                for (var part : new HiddenAnnotations(annotation).in(record, field)) {
                    var effect = " has @" + annotation.getSimpleName() + ", which does not apply to the values in ";
                    add(record, part + effect + place, "Use");
                }
            }
        }
    }

    private void add(Shape.Struct record, String problem, String remedy) {
        found.put(
                problem + ", because Kontor does not look into the type arguments of a generic record. " + remedy
                        + " a record without type parameters",
                record.type());
    }
}

package kontor.kernel.personal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.HiddenAnnotations;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Reports the {@code @Personal} annotations inside generic records that cannot be honoured. */
@ApiStatus.Internal
public final class IgnoredPersonal {
    /** The problems, each with the record whose edition decides about it. */
    private final Map<String, Class<?>> found = new LinkedHashMap<>();

    private IgnoredPersonal(Model model) {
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
        personal.ignored().forEach((record, problems) -> problems.forEach(problem -> found.put(problem, record)));
    }

    /** Refuses (KON-1723) a model that has one in edition 2. A retained release is not asked, so that its runs can end. */
    public static void refuse(Model model) {
        new IgnoredPersonal(model).found.forEach((problem, record) -> {
            if (model.editionOf(record).refusesIgnoredPersonal()) {
                throw new KontorException(Code.PERSONAL_OUT_OF_REACH, problem);
            }
        });
    }

    /** Describes those of a model in edition 1. */
    public static List<String> problems(Model model) {
        return List.copyOf(new IgnoredPersonal(model).found.keySet());
    }

    /** Returns the {@link #problems}, each after its code. */
    public static List<String> warnings(Model model) {
        return problems(model).stream()
                .map(problem -> Code.PERSONAL_OUT_OF_REACH + " " + problem)
                .toList();
    }

    private void search(Shape.Struct record, @Nullable Layout layout) {
        for (var field : record.fields()) {
            var member = layout == null ? null : layout.member(field.name());
            if (member == null || member.parts() != null) {
                var place = record.word() + "." + field.name();
                HiddenAnnotations.in(record, field)
                        .forEach(component -> found.put(problem(component, place), record.type()));
            }
        }
    }

    private static String problem(String component, String place) {
        return component + " is @Personal, but is neither encrypted nor erased in " + place
                + ": Kontor cannot look into a generic record that is raw, or has a type that contains itself, is no record, or has"
                + " invalid annotations or those of Jackson. Mark " + place + " as @Personal, or use plain records";
    }
}

package kontor.kernel.personal;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Lexicon;
import kontor.kernel.model.NamedNouns;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.VerbModel;
import kontor.kernel.personal.Layout.Member;
import kontor.kernel.personal.Layout.Owner;
import kontor.sdk.KontorException;
import kontor.sdk.Personal;
import kontor.sdk.Ref;
import kontor.sdk.builtin.AgentExchange;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Event;
import kontor.sdk.builtin.Task;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Derives layouts from the {@link Personal} annotations of a model's records, and refuses annotations that cannot be
 * honoured.
 */
final class LayoutReader {
    /** The components of built-in nouns into which rules copy text. Authors cannot annotate them. */
    static final Map<Class<?>, Set<String>> COPIES = Map.of(
            Delivery.class, Set.of("to", "subject", "body", "html", "error", "unsubscribe"),
            Task.class, Set.of("title", "assignee", "reason", "data"),
            AgentExchange.class, Set.of("question", "answer", "calls"),
            Event.class, Set.of("data"));

    private static final List<String> ID = List.of("id");

    // Reflection creates a record's components at each call, and parses their annotations again.
    private static final ClassValue<Map<String, RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected Map<String, RecordComponent> computeValue(Class<?> type) {
            return type.isRecord()
                    ? Arrays.stream(type.getRecordComponents())
                            .collect(Collectors.toUnmodifiableMap(RecordComponent::getName, component -> component))
                    : Map.of();
        }
    };

    private final Lexicon words;

    LayoutReader(Lexicon words) {
        this.words = words;
    }

    /** Whether a shape has a {@link Personal} component at any depth. */
    static boolean hasPersonal(Shape shape) {
        var struct = structIn(shape);
        return struct != null
                && struct.type().isRecord()
                && (COMPONENTS.get(struct.type()).values().stream()
                                .anyMatch(component -> component.isAnnotationPresent(Personal.class))
                        || struct.fields().stream().anyMatch(field -> hasPersonal(field.shape())));
    }

    /** Returns the layout of a noun, an answer or a nested record, or null if nothing in it is personal. */
    @Nullable
    Layout of(Shape.Struct struct) {
        var noun = words.noun(struct.type());
        var copies = COPIES.getOrDefault(struct.type(), Set.of());
        var members = new ArrayList<Member>();
        for (var field : struct.fields()) {
            var member = copies.contains(field.name()) ? whole(field, null) : member(struct, field);
            if (member != null) {
                members.add(member);
            }
        }
        var owner = noun == null ? null : new Owner(noun.firstName(), ID, !copies.isEmpty());
        return layout(struct, owner, members);
    }

    /** The layout of a payload. A component that is named like a personal one of its noun is personal, too. */
    @Nullable
    Layout of(VerbModel verb) {
        var struct = verb.shape();
        if (words.noun(struct.type()) != null) {
            return of(struct);
        }
        var noun = words.noun(verb.name().split("\\.", 2)[0]);
        var ofNoun = noun == null ? null : of(noun.shape());
        var subject = verb.subject() == null ? null : struct.field(verb.subject());
        var members = new ArrayList<Member>();
        for (var field : struct.fields()) {
            var member = member(struct, field);
            var like = ofNoun == null ? null : ofNoun.member(field.name());
            if (like != null && like.parts() == null && (member == null || member.owner() == null)) {
                member = whole(field, link(struct, like.owner(), subject, noun));
            }
            if (member != null) {
                members.add(member);
            }
        }
        if (subject != null && members.stream().anyMatch(one -> one.names().contains(subject.name()))) {
            throw personalIdRefusal(struct, subject.name(), "the subject of " + verb.name());
        }
        return layout(struct, ownerOf(struct, subject, noun, ofNoun), members);
    }

    /** The payload's counterpart of a noun's {@code of}: the same component, else the entity that the message is about. */
    private static @Nullable Owner link(
            Shape.Struct payload, @Nullable Owner link, @Nullable FieldShape subject, @Nullable NounModel noun) {
        if (link == null || link.names().stream().anyMatch(name -> payload.field(name) != null)) {
            return link;
        }
        return subject == null || noun == null ? null : new Owner(noun.firstName(), names(subject), true);
    }

    private @Nullable Owner ownerOf(
            Shape.Struct payload, @Nullable FieldShape subject, @Nullable NounModel noun, @Nullable Layout ofNoun) {
        if (noun != null && subject != null && isPerson(noun)) {
            return new Owner(noun.firstName(), names(subject), false);
        }
        var named = payload.fields().stream()
                .flatMap(field -> Stream.ofNullable(nounNamedBy(payload, field))
                        .filter(this::isPerson)
                        .map(person -> new Owner(person.firstName(), names(field), false)))
                .toList();
        if (named.size() == 1) {
            return named.getFirst();
        }
        return noun != null && subject != null && ofNoun != null && hasLinks(noun, ofNoun)
                ? new Owner(noun.firstName(), names(subject), true)
                : null;
    }

    private static boolean hasLinks(NounModel noun, Layout layout) {
        return COPIES.containsKey(noun.shape().type())
                || layout.members().stream().anyMatch(member -> member.owner() != null);
    }

    /** Whether entities of a noun have personal values of their own. */
    private boolean isPerson(NounModel noun) {
        var layout = COPIES.containsKey(noun.shape().type()) ? null : of(noun.shape());
        return layout != null && usesOwner(layout);
    }

    static boolean usesOwner(Layout layout) {
        return layout.members().stream()
                .anyMatch(member -> member.parts() == null
                        ? member.owner() == null
                        : member.parts().owner() == null && usesOwner(member.parts()));
    }

    private static @Nullable Layout layout(Shape.Struct struct, @Nullable Owner owner, List<Member> members) {
        var ids = Stream.concat(
                        Stream.ofNullable(owner), members.stream().flatMap(one -> Stream.ofNullable(one.owner())))
                .flatMap(one -> one.names().stream())
                .toList();
        for (var member : members) {
            if (member.names().stream().anyMatch(ids::contains)) {
                throw personalIdRefusal(struct, member.names().getFirst(), "an id");
            }
        }
        return members.isEmpty() ? null : new Layout(owner, members);
    }

    private @Nullable Member member(Shape.Struct struct, FieldShape field) {
        var personal = annotation(struct, field);
        if (personal != null) {
            return whole(field, personal.of().isEmpty() ? null : owner(struct, field, personal.of()));
        }
        var inner = structIn(field.shape());
        var parts = inner == null ? null : of(inner);
        return parts == null ? null : new Member(names(field), field.shape(), null, parts);
    }

    private static Member whole(FieldShape field, @Nullable Owner owner) {
        return new Member(names(field), field.shape(), owner, null);
    }

    private Owner owner(Shape.Struct struct, FieldShape marked, String of) {
        var field = struct.field(of);
        var noun = field == null ? null : nounNamedBy(struct, field);
        if (field == null || noun == null) {
            throw new KontorException(
                    Code.INVALID_PERSONAL_OF,
                    struct.type().getName() + "." + marked.name() + " is @Personal(of = \"" + of + "\"), but "
                            + (field == null ? "the record has no such component" : of + " does not name an entity")
                            + "; expected a component such as Ref<Patient> " + of
                            + ", or a String that is named like the noun");
        }
        // The findings of a visit belong to the visit's patient.
        var isLinked = !noun.shape().type().equals(struct.type()) && isOnlyLinked(noun);
        return new Owner(noun.firstName(), names(field), isLinked);
    }

    private static boolean isOnlyLinked(NounModel noun) {
        var annotations = noun.fields().stream()
                .flatMap(field -> Stream.ofNullable(annotation(noun.shape(), field)))
                .toList();
        return !annotations.isEmpty()
                && annotations.stream().noneMatch(personal -> personal.of().isEmpty());
    }

    private @Nullable NounModel nounNamedBy(Shape.Struct struct, FieldShape field) {
        var component = component(struct, field);
        if (component != null
                && component.getType() == Ref.class
                && component.getGenericType() instanceof ParameterizedType ref
                && ref.getActualTypeArguments()[0] instanceof Class<?> target) {
            return words.noun(target);
        }
        return field.shape() instanceof Shape.Text
                ? NamedNouns.spelledBy(field, words).orElse(null)
                : null;
    }

    private static KontorException personalIdRefusal(Shape.Struct struct, String component, String role) {
        return new KontorException(
                Code.PERSONAL_ID,
                struct.type().getName() + "." + component + " is personal, and is " + role
                        + ". Ids and subjects are never encrypted; use one that says nothing about the person, and keep"
                        + " the personal value in another component");
    }

    private static List<String> names(FieldShape field) {
        return Stream.concat(Stream.of(field.name()), field.names().stream())
                .distinct()
                .toList();
    }

    private static Shape.@Nullable Struct structIn(Shape shape) {
        return switch (shape) {
            case Shape.Struct struct -> struct;
            case Shape.ListOf(var element) -> structIn(element);
            case Shape.MapOf(var element) -> structIn(element);
            default -> null;
        };
    }

    private static @Nullable Personal annotation(Shape.Struct struct, FieldShape field) {
        var component = component(struct, field);
        return component == null ? null : component.getAnnotation(Personal.class);
    }

    private static @Nullable RecordComponent component(Shape.Struct struct, FieldShape field) {
        return COMPONENTS.get(struct.type()).get(field.name());
    }
}

package kontor.vocabulary;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/** Reads the verbs of a noun. */
final class VerbReader {
    private final Elements elements;
    private final Annotations annotations;
    private final Javadocs docs;
    private final Diagnostics diagnostics;
    private final ComponentReader components;

    VerbReader(
            Elements elements,
            Annotations annotations,
            Javadocs docs,
            Diagnostics diagnostics,
            ComponentReader components) {
        this.elements = elements;
        this.annotations = annotations;
        this.docs = docs;
        this.diagnostics = diagnostics;
        this.components = components;
    }

    /**
     * Returns the verbs of a noun: first those of {@code @Noun(verbs)}, then those of its payload records, sorted by
     * record name.
     */
    List<VerbDeclaration> read(TypeElement noun, NounDeclaration.Kind kind) {
        var verbs = new ArrayList<VerbDeclaration>();
        var taken = new HashSet<String>();
        annotations.of(noun, Sdk.NOUN).ifPresent(mirror -> named(noun, kind, mirror, taken, verbs));
        noun.getEnclosedElements().stream()
                .filter(nested -> nested.getKind() == ElementKind.RECORD && annotations.has(nested, Sdk.VERB))
                .map(TypeElement.class::cast)
                // The order of nested classes differs between sources and compiled classes.
                .sorted(Comparator.comparing(nested -> nested.getSimpleName().toString()))
                .forEach(payload -> payload(noun, kind, payload, taken, verbs));
        return verbs;
    }

    private void named(
            TypeElement noun,
            NounDeclaration.Kind kind,
            AnnotationMirror mirror,
            Set<String> taken,
            List<VerbDeclaration> verbs) {
        var names = annotations.texts(mirror, "verbs");
        if (kind == NounDeclaration.Kind.STATELESS && !names.isEmpty()) {
            diagnostics.refuse(
                    noun,
                    "KON-1018",
                    "%s: verbs = \"%s\" on an interface has no payload; nest a record instead: @Verb(\"%s\") record %s(...) {}"
                            .formatted(
                                    noun.getSimpleName(),
                                    names.getFirst(),
                                    names.getFirst(),
                                    capitalized(names.getFirst())));
            return;
        }
        for (var name : names) {
            if (isFree(noun, kind, noun, name, taken)) {
                verbs.add(new VerbDeclaration.Event(name, ClassName.get(noun), ""));
            }
        }
    }

    private void payload(
            TypeElement noun,
            NounDeclaration.Kind kind,
            TypeElement payload,
            Set<String> taken,
            List<VerbDeclaration> verbs) {
        components.check(payload);
        if (!isUsable(payload)) {
            return;
        }
        var mirror = annotations.of(payload, Sdk.VERB).orElseThrow();
        var names = annotations.texts(mirror, "value");
        if (names.isEmpty()) {
            names = List.of(WordNames.verbOf(payload.getSimpleName().toString()));
        }
        var factory = factory(payload, mirror);
        for (var name : names) {
            if (isFree(noun, kind, payload, name, taken)) {
                verbs.add(factory.verb(name, ClassName.get(payload), docs.firstSentence(payload)));
            }
        }
    }

    private boolean isUsable(TypeElement payload) {
        var name = ComponentReader.nameOf(payload);
        if (payload.getModifiers().contains(Modifier.PRIVATE)) {
            diagnostics.refuse(
                    payload,
                    "KON-1020",
                    name + " is private, but the generated vocabulary must access it; remove `private`");
            return false;
        }
        if (!payload.getTypeParameters().isEmpty()) {
            diagnostics.refuse(
                    payload,
                    "KON-1004",
                    "%s is generic, but a payload has one JSON form; write the type that is meant instead of `%s`"
                            .formatted(name, payload.getTypeParameters().getFirst()));
            return false;
        }
        return true;
    }

    private boolean isFree(TypeElement noun, NounDeclaration.Kind kind, Element at, String name, Set<String> taken) {
        var word = "%s.%s".formatted(noun.getSimpleName(), name);
        if (!WordNames.isVerbName(name)) {
            diagnostics.refuse(
                    at,
                    "KON-1009",
                    "%s: `%s` cannot be a verb's name; use letters, digits and `_`, and no Java keyword"
                            .formatted(noun.getSimpleName(), name));
            return false;
        }
        if (kind == NounDeclaration.Kind.ENTITY && Sdk.RESERVED.contains(name)) {
            diagnostics.refuse(
                    at,
                    "KON-1010",
                    "%s: every entity has `%s` already, and only its writes cause it; rename the verb"
                            .formatted(word, name));
            return false;
        }
        if (noun.getRecordComponents().stream()
                .map(RecordComponentElement::getSimpleName)
                .anyMatch(name::contentEquals)) {
            diagnostics.refuse(
                    at,
                    "KON-1011",
                    "%s is a component and a verb, but $.%s can only be one; rename one".formatted(word, word));
            return false;
        }
        if (!taken.add(name)) {
            diagnostics.refuse(at, "KON-1011", "%s: two verbs have this name; rename one".formatted(word));
            return false;
        }
        return true;
    }

    /** Creates verbs of one kind from their names. */
    @FunctionalInterface
    private interface VerbFactory {
        VerbDeclaration verb(String name, ClassName payload, String doc);
    }

    private VerbFactory factory(TypeElement payload, AnnotationMirror mirror) {
        var reply = annotations.type(mirror, "reply");
        var by = annotations.type(mirror, "by");
        var action = annotations.flag(mirror, "action");
        if ((action ? 1 : 0) + (reply.isPresent() ? 1 : 0) + (by.isPresent() ? 1 : 0) > 1) {
            refuseMixture(payload, action, reply, by);
        }
        if (by.isPresent()) {
            return relation(payload, by.get());
        }
        if (reply.isPresent()) {
            return command(payload, reply.get());
        }
        return action ? VerbDeclaration.Action::new : VerbDeclaration.Event::new;
    }

    private void refuseMixture(
            TypeElement payload, boolean action, Optional<TypeMirror> reply, Optional<TypeMirror> by) {
        var members = new ArrayList<String>();
        if (action) {
            members.add("action = true");
        }
        reply.ifPresent(type -> members.add("reply = " + WireTypes.show(type) + ".class"));
        by.ifPresent(type -> members.add("by = " + WireTypes.show(type) + ".class"));
        diagnostics.refuse(
                payload,
                "KON-1012",
                ("%s: %s exclude each other; a command has a reply, an action has none, a relation (by) is an event:"
                                + " leave one")
                        .formatted(ComponentReader.nameOf(payload), String.join(" and ", members)));
    }

    private VerbFactory command(TypeElement payload, TypeMirror reply) {
        var declared =
                WireTypes.element(reply).filter(TypeElement.class::isInstance).map(TypeElement.class::cast);
        if (declared.isEmpty() || !declared.get().getTypeParameters().isEmpty() || isVoid(declared.get())) {
            diagnostics.refuse(
                    payload,
                    "KON-1013",
                    "%s: `%s` cannot be a reply; reply with a record (or, without an answer, write action = true)"
                            .formatted(ComponentReader.nameOf(payload), WireTypes.show(reply)));
            return VerbDeclaration.Action::new;
        }
        if (declared.get().getKind() == ElementKind.RECORD && inSamePackage(declared.get(), payload)) {
            components.check(declared.get());
        }
        return (name, type, doc) -> new VerbDeclaration.Command(name, type, TypeName.get(reply), doc);
    }

    private VerbFactory relation(TypeElement payload, TypeMirror by) {
        var other = WireTypes.element(by).orElse(null);
        if (!(other instanceof TypeElement noun)
                || noun.getKind() != ElementKind.RECORD
                || !annotations.has(noun, Sdk.NOUN)
                || !annotations.has(elements.getPackageOf(noun), Sdk.VOCABULARY)) {
            diagnostics.refuse(
                    payload,
                    "KON-1014",
                    "%s: by = %s.class is not an entity; name a record with @Noun in a package with @Vocabulary"
                            .formatted(ComponentReader.nameOf(payload), WireTypes.show(by)));
            return VerbDeclaration.Event::new;
        }
        return (name, type, doc) ->
                new VerbDeclaration.Relation(name, type, ClassName.get(noun), annotations.wireName(noun), doc);
    }

    private boolean inSamePackage(TypeElement one, TypeElement other) {
        return elements.getPackageOf(one).equals(elements.getPackageOf(other));
    }

    private static boolean isVoid(TypeElement type) {
        return type.getQualifiedName().contentEquals("java.lang.Void");
    }

    private static String capitalized(String name) {
        return name.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}

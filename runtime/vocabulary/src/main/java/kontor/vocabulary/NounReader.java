package kontor.vocabulary;

import com.palantir.javapoet.ClassName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Reads one noun. Invalid parts are refused and omitted, and the rest is still read. */
final class NounReader {
    private final Annotations annotations;
    private final Javadocs docs;
    private final Diagnostics diagnostics;
    private final FieldWords words;
    private final ComponentReader components;
    private final VerbReader verbs;
    private final PayloadFields payloads;

    NounReader(Elements elements, Types types, Annotations annotations, Diagnostics diagnostics) {
        this.annotations = annotations;
        this.diagnostics = diagnostics;
        this.docs = new Javadocs(elements);
        this.words = new FieldWords(elements, types);
        this.components = new ComponentReader(elements, annotations, diagnostics);
        this.verbs = new VerbReader(elements, annotations, docs, diagnostics, components);
        this.payloads = new PayloadFields(components, docs);
    }

    NounDeclaration read(TypeElement noun) {
        var kind =
                noun.getKind() == ElementKind.INTERFACE ? NounDeclaration.Kind.STATELESS : NounDeclaration.Kind.ENTITY;
        checkShape(noun);
        checkWireName(noun);
        components.check(noun);
        new IndexCheck(annotations, diagnostics).check(noun);
        var declared = verbs.read(noun, kind);
        var fields = kind == NounDeclaration.Kind.ENTITY ? fields(noun) : payloads.read(noun, declared);
        return new NounDeclaration(noun, annotations.wireName(noun), kind, fields, declared, docs.firstSentence(noun));
    }

    private void checkShape(TypeElement noun) {
        var name = noun.getSimpleName();
        if (noun.getKind() != ElementKind.RECORD && noun.getKind() != ElementKind.INTERFACE) {
            diagnostics.refuse(
                    noun,
                    "KON-1003",
                    "%s is declared as %s; a @Noun is a record (an entity) or an interface (verbs without state)"
                            .formatted(
                                    name,
                                    noun.getKind()
                                            .name()
                                            .toLowerCase(Locale.ROOT)
                                            .replace('_', ' ')));
            return;
        }
        if (!noun.getTypeParameters().isEmpty()) {
            diagnostics.refuse(
                    noun,
                    "KON-1004",
                    "%s is generic, but a noun has one JSON form; write the type that is meant instead of `%s`"
                            .formatted(name, noun.getTypeParameters().getFirst()));
        }
        if (noun.getKind() == ElementKind.RECORD) {
            checkId(noun);
        }
    }

    private void checkId(TypeElement noun) {
        var all = noun.getRecordComponents();
        if (all.isEmpty()) {
            diagnostics.refuse(
                    noun,
                    "KON-1005",
                    "%s has no component; an entity begins with its id: record %s(String id, ...)"
                            .formatted(noun.getSimpleName(), noun.getSimpleName()));
            return;
        }
        var first = all.getFirst();
        var isText = WireTypes.element(first.asType())
                .map(type -> type.toString().equals("java.lang.String"))
                .orElse(false);
        if (!isText || !first.getSimpleName().contentEquals("id")) {
            diagnostics.refuse(
                    first,
                    "KON-1005",
                    "%s begins with `%s %s`; an entity begins with its id: record %s(String id, ...)"
                            .formatted(
                                    noun.getSimpleName(),
                                    WireTypes.show(first.asType()),
                                    first.getSimpleName(),
                                    noun.getSimpleName()));
        }
    }

    private void checkWireName(TypeElement noun) {
        var name = annotations.wireName(noun);
        if (!WordNames.isWireName(name)) {
            diagnostics.refuse(
                    noun,
                    "KON-1016",
                    "%s: `%s` cannot be its name on the wire; use letters, digits, `_` and `-`, as @Noun(name = \"...\")"
                            .formatted(noun.getSimpleName(), name));
        }
    }

    private List<FieldDeclaration> fields(TypeElement noun) {
        var entity = ClassName.get(noun);
        var fields = new ArrayList<FieldDeclaration>();
        for (RecordComponentElement component : noun.getRecordComponents()) {
            var name = component.getSimpleName().toString();
            if (Sdk.RESERVED.contains(name)) {
                diagnostics.refuse(
                        component,
                        "KON-1006",
                        "%s.%s: every entity has `%s` already; remove the component or rename it"
                                .formatted(noun.getSimpleName(), name, name));
                continue;
            }
            var word =
                    components.hasJsonForm(component) ? words.of(entity, component.asType()) : words.anything(entity);
            fields.add(new FieldDeclaration(name, word, docs.param(noun, name)));
        }
        return fields;
    }
}

package kontor.vocabulary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Reads all nouns of a package, whether they are compiled now or were compiled earlier. */
final class VocabularyReader {
    private final Elements elements;
    private final Types types;
    private final Annotations annotations;
    private final Diagnostics diagnostics;

    VocabularyReader(Elements elements, Types types, Annotations annotations, Diagnostics diagnostics) {
        this.elements = elements;
        this.types = types;
        this.annotations = annotations;
        this.diagnostics = diagnostics;
    }

    /**
     * Returns the nouns sorted by name, because the order of a package's classes differs between sources and compiled
     * classes.
     */
    List<NounDeclaration> read(PackageElement vocabulary) {
        var reader = new NounReader(elements, types, annotations, diagnostics);
        var taken = builtin(vocabulary);
        var nouns = new ArrayList<NounDeclaration>();
        for (var noun : nounsOf(vocabulary)) {
            if (hidesWord(noun)) {
                continue;
            }
            var model = reader.read(noun);
            checkTaken(model, taken);
            nouns.add(model);
        }
        return nouns;
    }

    private List<TypeElement> nounsOf(PackageElement vocabulary) {
        return vocabulary.getEnclosedElements().stream()
                .filter(type -> annotations.has(type, Sdk.NOUN))
                .map(TypeElement.class::cast)
                .sorted(Comparator.comparing(type -> type.getSimpleName().toString()))
                .toList();
    }

    /** Returns the wire names of the built-in vocabulary, which every other one extends. */
    private Map<String, String> builtin(PackageElement vocabulary) {
        var taken = new HashMap<String, String>();
        var builtin = elements.getPackageElement(Sdk.BUILTIN);
        if (builtin != null && !vocabulary.getQualifiedName().contentEquals(Sdk.BUILTIN)) {
            nounsOf(builtin)
                    .forEach(noun -> taken.put(annotations.wireName(noun), Sdk.BUILTIN + "." + noun.getSimpleName()));
            // Businesses used these names before they were built in, and may keep them.
            taken.keySet()
                    .removeIf(name -> name.startsWith("Webhook")
                            || name.equals("InvoiceNumbering")
                            || name.equals("AgentExchange")
                            || name.equals("CheckoutLink")
                            || name.equals("PaymentDispute")
                            || name.equals("StripeCustomer")
                            || name.equals("UnmatchedPayment"));
        }
        return taken;
    }

    private void checkTaken(NounDeclaration noun, Map<String, String> taken) {
        var other = taken.putIfAbsent(noun.wire(), noun.name());
        if (other != null) {
            diagnostics.refuse(
                    noun.element(),
                    "KON-1017",
                    "%s: `%s` is %s on the wire already; give it another name, as @Noun(name = \"...\")"
                            .formatted(noun.name(), noun.wire(), other));
        }
    }

    private boolean hidesWord(TypeElement noun) {
        var words = elements.getTypeElement(Sdk.WORDS.canonicalName());
        var hides = words != null && words.getEnclosedElements().stream().anyMatch(member -> isWord(member, noun));
        if (hides) {
            diagnostics.refuse(
                    noun,
                    "KON-1019",
                    "%s hides the member $.%s that every vocabulary has; rename it"
                            .formatted(noun.getSimpleName(), noun.getSimpleName()));
        }
        return hides;
    }

    private static boolean isWord(Element member, TypeElement noun) {
        return member.getKind() == ElementKind.FIELD
                && member.getModifiers().contains(Modifier.STATIC)
                && member.getSimpleName().equals(noun.getSimpleName());
    }
}

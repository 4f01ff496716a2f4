package kontor.vocabulary;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;

/**
 * Generates the words of each package with {@code @Vocabulary}: one class {@code $} with a field for each {@code @Noun}
 * of the package. It reads the whole package, not only the recompiled classes, so an incremental build produces the
 * same output. It also lists the module's businesses for a node.
 */
public final class VocabularyProcessor extends AbstractProcessor {
    private static final Set<String> WORDS = Set.of(Sdk.NOUN, Sdk.VERB, Sdk.VOCABULARY);

    private final Set<String> written = new TreeSet<>();
    private Annotations annotations;
    private Diagnostics diagnostics;
    private VocabularyReader reader;
    private IndexFile index;
    private BusinessFile businesses;
    private UsedRecords used;

    /** For the compiler, which finds it in {@code META-INF/services}. */
    public VocabularyProcessor() {}

    @Override
    public synchronized void init(ProcessingEnvironment environment) {
        super.init(environment);
        var elements = environment.getElementUtils();
        annotations = new Annotations(elements);
        diagnostics = new Diagnostics(environment.getMessager());
        reader = new VocabularyReader(elements, environment.getTypeUtils(), annotations, diagnostics);
        index = new IndexFile(environment.getFiler(), elements, annotations);
        businesses = new BusinessFile(environment, diagnostics);
        used = new UsedRecords(environment);
    }

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latest();
    }

    @Override
    public Set<String> getSupportedAnnotationTypes() {
        // A business has no annotation.
        return Set.of("*");
    }

    @Override
    public boolean process(Set<? extends TypeElement> present, RoundEnvironment round) {
        var packages = new TreeMap<String, PackageElement>();
        for (var annotation : present) {
            if (WORDS.contains(annotation.getQualifiedName().toString())) {
                round.getElementsAnnotatedWith(annotation).forEach(element -> collect(annotation, element, packages));
            }
        }
        packages.forEach(this::write);
        businesses.add(round.getRootElements());
        used.add(round.getRootElements());
        if (round.processingOver() && !round.errorRaised()) {
            index.write();
            businesses.write();
            used.write(written);
        }
        // Other processors may read the annotations too.
        return false;
    }

    private void collect(TypeElement annotation, Element element, Map<String, PackageElement> packages) {
        var valid = switch (annotation.getQualifiedName().toString()) {
            case Sdk.NOUN -> isNoun(element);
            case Sdk.VERB -> isVerb(element);
            default -> true;
        };
        if (!valid) {
            return;
        }
        var vocabulary = processingEnv.getElementUtils().getPackageOf(element);
        var name = vocabulary.getQualifiedName().toString();
        if (written.contains(name)) {
            refuseLate(element, name);
        } else {
            packages.put(name, vocabulary);
        }
    }

    private boolean isNoun(Element noun) {
        if (noun.getEnclosingElement() instanceof TypeElement outer) {
            diagnostics.refuse(
                    noun,
                    "KON-1002",
                    "%s is a @Noun inside %s; move it to a file of its own"
                            .formatted(ComponentReader.nameOf((TypeElement) noun), outer.getSimpleName()));
            return false;
        }
        var home = processingEnv.getElementUtils().getPackageOf(noun);
        if (!annotations.has(home, Sdk.VOCABULARY)) {
            diagnostics.refuse(
                    noun,
                    "KON-1031",
                    "%s is a @Noun outside a vocabulary; add @Vocabulary to package-info.java of %s"
                            .formatted(
                                    noun.getSimpleName(),
                                    home.isUnnamed() ? "a named package" : home.getQualifiedName()));
            return false;
        }
        return true;
    }

    private boolean isVerb(Element verb) {
        var noun = verb.getEnclosingElement();
        if (verb.getKind() != ElementKind.RECORD || noun == null || !annotations.has(noun, Sdk.NOUN)) {
            diagnostics.refuse(
                    verb,
                    "KON-1008",
                    "%s is a @Verb, but not a record nested in a @Noun; move it into its noun, as a record"
                            .formatted(ComponentReader.nameOf((TypeElement) verb)));
            return false;
        }
        return annotations.has(processingEnv.getElementUtils().getPackageOf(verb), Sdk.VOCABULARY);
    }

    private void refuseLate(Element element, String vocabulary) {
        // For a verb, the error has already been reported on its noun.
        if (element.getEnclosingElement() instanceof PackageElement) {
            diagnostics.refuse(
                    element,
                    "KON-1021",
                    "%s was generated after the vocabulary classes of %s were written; declare it in a source file"
                            .formatted(element, vocabulary));
        }
    }

    private void write(String name, PackageElement vocabulary) {
        written.add(name);
        var writer = new VocabularyWriter(processingEnv.getFiler(), diagnostics, vocabulary);
        index.add(writer.write(reader.read(vocabulary)));
    }
}

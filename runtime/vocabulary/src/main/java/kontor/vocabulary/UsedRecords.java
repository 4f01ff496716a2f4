package kontor.vocabulary;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Lists the components of the records in other modules' vocabularies, as the compiler has seen them. A call of a constructor is compiled
 * without their names, so a node could not notice otherwise that it is given a version with another order.
 */
final class UsedRecords {
    private static final String PATH = "META-INF/kontor/used-records";

    /** A package in an import or a qualified name. The compiler offers processors no names from the bodies of rules. */
    private static final Pattern PACKAGE = Pattern.compile("(?<![\\w.])[a-z_][\\w.]*?(?=\\.[A-Z$*])");

    private final Elements elements;
    private final ListFile file;
    private final Set<String> packages = new HashSet<>();

    UsedRecords(ProcessingEnvironment environment) {
        this.elements = environment.getElementUtils();
        this.file = new ListFile(environment.getFiler(), PATH);
    }

    /** Notes the packages that the sources of some classes name. */
    void add(Iterable<? extends Element> roots) {
        for (var type : ElementFilter.typesIn(roots)) {
            packages.add(elements.getPackageOf(type).getQualifiedName().toString());
            PACKAGE.matcher(source(type)).results().map(MatchResult::group).forEach(packages::add);
        }
    }

    private CharSequence source(Element type) {
        try {
            var source = elements.getFileObjectOf(type);
            return source == null || !source.getName().endsWith(".java") ? "" : source.getCharContent(true);
        } catch (IOException | UnsupportedOperationException unavailable) {
            return "";
        }
    }

    /** Writes one line for each record. An incremental build sees only some sources, so the other lines stay. */
    void write(Set<String> ownVocabularies) {
        var lines = new TreeMap<String, String>();
        ListFile.entries(file.text().orElse("")).forEach(line -> lines.put(line.split(" ", 2)[0], line));
        for (var name : packages) {
            if (!ownVocabularies.contains(name)
                    && !name.startsWith("kontor.sdk")
                    && elements.getTypeElement(name + "." + Sdk.DOLLAR) instanceof Element words) {
                addRecords(elements.getPackageOf(words), lines);
            }
        }
        if (!lines.isEmpty()) {
            file.write(lines.values());
        }
    }

    private void addRecords(Element outer, Map<String, String> lines) {
        for (var type : ElementFilter.typesIn(outer.getEnclosedElements())) {
            if (type.getKind() == ElementKind.RECORD
                    && type.getRecordComponents().size() > 1) {
                var name = elements.getBinaryName(type).toString();
                lines.put(
                        name,
                        type.getRecordComponents().stream()
                                .map(Element::getSimpleName)
                                .collect(Collectors.joining(" ", name + " ", "")));
            }
            addRecords(type, lines);
        }
    }
}

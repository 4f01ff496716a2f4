package kontor.vocabulary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.Filer;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.StandardLocation;

/**
 * Writes {@code META-INF/services/kontor.sdk.words.Index}. An incremental build may see only one of a module's
 * vocabularies, so existing entries that are still valid are kept.
 */
final class IndexFile {
    private static final String PATH = "META-INF/services/" + Sdk.INDEX.canonicalName();

    private final Filer filer;
    private final Elements elements;
    private final Annotations annotations;
    private final Set<String> names = new TreeSet<>();

    IndexFile(Filer filer, Elements elements, Annotations annotations) {
        this.filer = filer;
        this.elements = elements;
        this.annotations = annotations;
    }

    void add(String index) {
        names.add(index);
    }

    /** Writes the file, unless this build has seen no vocabulary. */
    void write() {
        if (names.isEmpty()) {
            return;
        }
        for (var line : existingEntries()) {
            if (isValid(line)) {
                names.add(line);
            }
        }
        try (var out =
                filer.createResource(StandardLocation.CLASS_OUTPUT, "", PATH).openWriter()) {
            for (var name : names) {
                out.write(name + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + PATH, e);
        }
    }

    private List<String> existingEntries() {
        var lines = new ArrayList<String>();
        try {
            var content =
                    filer.getResource(StandardLocation.CLASS_OUTPUT, "", PATH).getCharContent(true);
            content.toString()
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .forEach(lines::add);
        } catch (IOException absent) {
            // The first build: there is no file yet.
            return List.of();
        }
        lines.removeIf(String::isEmpty);
        return lines;
    }

    private boolean isValid(String index) {
        TypeElement type = elements.getTypeElement(index);
        if (type == null) {
            return false;
        }
        var written = type.getSimpleName().contentEquals(Sdk.INDEX_NAME);
        return !written || annotations.has(elements.getPackageOf(type), Sdk.VOCABULARY);
    }
}

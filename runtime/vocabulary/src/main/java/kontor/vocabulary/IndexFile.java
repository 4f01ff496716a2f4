package kontor.vocabulary;

import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.Filer;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/**
 * Writes {@code META-INF/services/kontor.sdk.words.Index}. An incremental build may see only one of a module's
 * vocabularies, so existing entries that are still valid are kept.
 */
final class IndexFile {
    private final ListFile file;
    private final Elements elements;
    private final Annotations annotations;
    private final Set<String> names = new TreeSet<>();

    IndexFile(Filer filer, Elements elements, Annotations annotations) {
        this.file = ListFile.ofService(filer, Sdk.INDEX.canonicalName());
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
        ListFile.entries(file.text().orElse("")).stream().filter(this::isValid).forEach(names::add);
        file.write(names);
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

package kontor.vocabulary;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Writes {@code META-INF/services/kontor.sdk.Business}. An incremental build may see only some of a module's classes, so
 * earlier entries that are still valid are kept. A file that the author has written stays as it is, since it may leave a
 * business out on purpose.
 */
final class BusinessFile {
    private static final String HEADING = "# Written by Kontor's annotation processor.";

    /** The outputs of tests in Maven, Gradle and the IDEs. A node that runs from an IDE has them on its class path. */
    private static final Pattern OF_TESTS =
            Pattern.compile(".*/(test-classes|classes/java/test\\w*|bin/test|out/test/[^/]+)/META-INF/.*");

    /** Gradle keeps resources away from the compiler, and refuses to pack two files of one name. */
    private static final Pattern OF_GRADLE = Pattern.compile("(file:.*)/build/classes/java/(\\w+)/(META-INF/.*)");

    private final ProcessingEnvironment environment;
    private final Diagnostics diagnostics;
    private final ListFile file;
    /** Binary names, because an element is not valid beyond its round. */
    private final Set<String> seen = new TreeSet<>();

    BusinessFile(ProcessingEnvironment environment, Diagnostics diagnostics) {
        this.environment = environment;
        this.diagnostics = diagnostics;
        this.file = ListFile.ofService(environment.getFiler(), Sdk.BUSINESS);
    }

    /** Notes the businesses among classes and their nested classes. */
    void add(Iterable<? extends Element> elements) {
        for (var type : ElementFilter.typesIn(elements)) {
            if (isBusiness(type)) {
                seen.add(environment.getElementUtils().getBinaryName(type).toString());
            }
            add(type.getEnclosedElements());
        }
    }

    void write() {
        if (OF_TESTS.matcher(file.place()).matches()) {
            return;
        }
        var earlier = gradlesResource().or(file::text);
        if (earlier.isPresent() && !earlier.get().startsWith(HEADING)) {
            checkAuthors(ListFile.entries(earlier.get()));
        } else if (earlier.isPresent() || !seen.isEmpty()) {
            var names = new TreeSet<>(seen);
            names.addAll(ListFile.entries(earlier.orElse("")));
            var lines = new ArrayList<>(List.of(HEADING));
            names.stream().filter(this::isListed).forEach(lines::add);
            file.write(lines);
        }
    }

    private Optional<String> gradlesResource() {
        var place = OF_GRADLE.matcher(file.place());
        try {
            return place.matches()
                    ? Optional.of(Files.readString(Path.of(URI.create(place.replaceFirst("$1/src/$2/resources/$3")))))
                    : Optional.empty();
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private void checkAuthors(List<String> listed) {
        for (var name : listed) {
            if (type(name).isEmpty()) {
                diagnostics.warn(
                        "KON-1022",
                        file.path() + " names " + name + ", and there is no such class; was it renamed? Delete that"
                                + " file, also from the build's output: the annotation processor then writes it");
            }
        }
    }

    private boolean isListed(String name) {
        var type = type(name).filter(this::isBusiness).orElse(null);
        if (type == null) {
            return false;
        }
        var hasConstructor = ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                .anyMatch(one ->
                        one.getParameters().isEmpty() && one.getModifiers().contains(Modifier.PUBLIC));
        var isInner = type.getNestingKind() != NestingKind.TOP_LEVEL
                && !type.getModifiers().contains(Modifier.STATIC);
        if (hasConstructor && !isInner && type.getModifiers().contains(Modifier.PUBLIC)) {
            return true;
        }
        diagnostics.warn(
                type,
                "KON-1023",
                type.getSimpleName() + " is a Business that no node will load; make it a public class, static if it"
                        + " is nested, with a public constructor without parameters");
        return false;
    }

    private boolean isBusiness(TypeElement type) {
        var business = environment.getElementUtils().getTypeElement(Sdk.BUSINESS);
        var types = environment.getTypeUtils();
        return business != null
                && (type.getKind() == ElementKind.CLASS || type.getKind() == ElementKind.RECORD)
                && !type.getModifiers().contains(Modifier.ABSTRACT)
                && types.isSubtype(types.erasure(type.asType()), business.asType());
    }

    private Optional<TypeElement> type(String binaryName) {
        var elements = environment.getElementUtils();
        return Optional.ofNullable(elements.getTypeElement(binaryName.replace('$', '.')))
                .or(() -> Optional.ofNullable(elements.getTypeElement(binaryName)));
    }
}

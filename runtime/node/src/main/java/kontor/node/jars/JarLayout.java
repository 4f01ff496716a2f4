package kontor.node.jars;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kontor.sdk.Business;
import kontor.sdk.words.Index;

/** The places of a business's declarations and libraries in its jar; see docs/add/libraries.md. */
public final class JarLayout {
    /** The folder of service files. */
    public static final String SERVICES = "META-INF/services/";

    private static final Pattern LIBRARY = Pattern.compile("META-INF/lib/[^/]+\\.jar");
    private static final String ORDER = "META-INF/lib/classpath";
    private static final String USED_RECORDS = "META-INF/kontor/used-records";

    private JarLayout() {}

    /** Returns the classes of the businesses and vocabularies that a jar declares. A library declares none. */
    public static List<String> declared(ZipFile jar) throws IOException {
        var classes = new ArrayList<>(providers(jar, Business.class));
        classes.addAll(vocabularies(jar));
        return classes;
    }

    /** Returns the classes that list the words of a jar's vocabularies. */
    static List<String> vocabularies(ZipFile jar) throws IOException {
        return providers(jar, Index.class);
    }

    private static List<String> providers(ZipFile jar, Class<?> service) throws IOException {
        return text(jar, SERVICES + service.getName())
                .lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the components of other vocabularies' records that a jar was compiled against, by their internal names. */
    static Map<String, List<String>> usedRecords(ZipFile jar) throws IOException {
        var records = new HashMap<String, List<String>>();
        text(jar, USED_RECORDS)
                .lines()
                .map(line -> List.of(line.split(" ")))
                .filter(words -> words.size() > 1)
                .forEach(words -> records.put(words.getFirst().replace('.', '/'), words.subList(1, words.size())));
        return records;
    }

    /** Whether a jar has a list of businesses that the annotation processor has not written. */
    static boolean hasAuthorsList(ZipFile jar) throws IOException {
        var list = SERVICES + Business.class.getName();
        return jar.getEntry(list) != null && !text(jar, list).startsWith("# Written by Kontor's annotation processor.");
    }

    static boolean isLibrary(ZipEntry entry) {
        return LIBRARY.matcher(entry.getName()).matches();
    }

    /** Returns the jars inside a jar: first those of its list, then the others in the order of their entries. */
    static List<? extends ZipEntry> libraries(ZipFile jar) throws IOException {
        var listed = Stream.of(text(jar, ORDER).split("[:\\r\\n]+"))
                .map(JarLayout::fileName)
                .toList();
        return jar.stream()
                .filter(JarLayout::isLibrary)
                .sorted(Comparator.comparing(
                        entry -> listed.indexOf(fileName(entry.getName())), Integer::compareUnsigned))
                .toList();
    }

    static String fileName(String entry) {
        return entry.substring(entry.lastIndexOf('/') + 1);
    }

    /** Returns the existing files that a jar's manifest names as its {@code Class-Path}. */
    static List<Path> classPath(ZipFile jar, Path original) throws IOException {
        var entry = jar.getEntry(JarFile.MANIFEST_NAME);
        if (entry == null) {
            return List.of();
        }
        try (var in = jar.getInputStream(entry)) {
            var names = new Manifest(in).getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return Stream.of(Objects.requireNonNullElse(names, "").split("\\s+"))
                    .filter(name -> !name.isEmpty())
                    .flatMap(name -> beside(original, name))
                    .toList();
        }
    }

    private static Stream<Path> beside(Path original, String name) {
        try {
            var place = original.toUri().resolve(URI.create(name));
            return "file".equals(place.getScheme()) ? Stream.of(Path.of(place)).filter(Files::exists) : Stream.empty();
        } catch (IllegalArgumentException e) {
            // The JVM skips such a name, too.
            return Stream.empty();
        }
    }

    private static String text(ZipFile jar, String name) throws IOException {
        var entry = jar.getEntry(name);
        if (entry == null) {
            return "";
        }
        try (var in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}

package kontor.compatibility;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import kontor.sdk.spi.PublicApi;

/** The types that a version promises to keep: those that other packages can name, unless they are marked as internal. */
final class Surface {
    static final String INTERNAL = "org.jetbrains.annotations.ApiStatus$Internal";

    /** The packages below {@code kontor.testkit} serve the tests of Kontor itself. */
    private static final Pattern FOR_AUTHORS = Pattern.compile("kontor\\.(sdk|client)\\..+|kontor\\.testkit\\.[^.]+");

    /** The packages that the releases up to 0.2.0 have declared internal, in prose. Later ones do so by annotation. */
    private static final Pattern INTERNAL_IN_PROSE =
            Pattern.compile("kontor\\.(store\\.embedded|store\\.cassandra|node\\.cli|ingress(?!\\.access\\.))\\.[a-z].*"
                    + "|kontor\\.kernel\\.(archive|backend|file|guard|provision|sql)\\..*"
                    + "|kontor\\.store\\.(archive|content|cut|files|packed|place|postgres|spi|sql)\\..*"
                    + "|kontor\\.node\\.(guest|jars|move|restore|whatif)\\..*"
                    + "|kontor\\.connectors\\.sql\\..*");

    private final Map<String, ClassModel> classes = new HashMap<>();
    private final Set<String> types;

    Surface(List<Path> jars) throws IOException {
        for (var jar : jars) {
            read(jar);
        }
        types = classes.keySet().stream().filter(this::isPromised).collect(Collectors.toUnmodifiableSet());
    }

    private void read(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                if (entry.getName().endsWith(".class")) {
                    var type = ClassFile.of().parse(zip.getInputStream(entry).readAllBytes());
                    classes.put(nameOf(type.thisClass()), type);
                }
            }
        }
    }

    /** Returns the binary names of the promised types. */
    Set<String> types() {
        return types;
    }

    /** Returns the promised types outside the authors' libraries that none of these releases has promised. */
    List<String> growthSince(Collection<Surface> releases) {
        return types.stream()
                .filter(type -> !FOR_AUTHORS.matcher(type).matches())
                .filter(type -> releases.stream().noneMatch(release -> release.types.contains(type)))
                .sorted()
                .toList();
    }

    /** Returns a type and all that it inherits from, as far as they are in this version's jars. */
    Stream<String> withSupertypes(String name) {
        var type = classes.get(name);
        if (type == null) {
            return Stream.empty();
        }
        var parents = Stream.concat(type.superclass().stream(), type.interfaces().stream());
        return Stream.concat(Stream.of(name), parents.map(Surface::nameOf).flatMap(this::withSupertypes));
    }

    private boolean isPromised(String name) {
        var type = classes.get(name);
        if (type == null || has(name, INTERNAL)) {
            return false;
        }
        return nesting(type)
                .map(this::isPromisedMember)
                .orElseGet(() -> type.flags().has(AccessFlag.PUBLIC) && !isInInternalPackage(name));
    }

    // The members of an interface are public even if no other package can name the interface.
    private boolean isPromisedMember(InnerClassInfo nested) {
        return (nested.has(AccessFlag.PUBLIC) || nested.has(AccessFlag.PROTECTED))
                && nested.outerClass()
                        .map(Surface::nameOf)
                        .filter(this::isPromised)
                        .isPresent();
    }

    private static Optional<InnerClassInfo> nesting(ClassModel type) {
        return type.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(attribute -> attribute.classes().stream())
                .filter(nested -> nested.innerClass().equals(type.thisClass()))
                .findFirst();
    }

    private boolean isInInternalPackage(String name) {
        var info = name.substring(0, name.lastIndexOf('.') + 1) + "package-info";
        return has(info, INTERNAL)
                || (!has(info, PublicApi.class.getName())
                        && INTERNAL_IN_PROSE.matcher(name).matches());
    }

    private boolean has(String name, String annotation) {
        var descriptor = "L" + annotation.replace('.', '/') + ";";
        return Stream.ofNullable(classes.get(name))
                .flatMap(type -> type.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream())
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(found -> found.className().equalsString(descriptor));
    }

    private static String nameOf(ClassEntry type) {
        return type.asInternalName().replace('/', '.');
    }
}

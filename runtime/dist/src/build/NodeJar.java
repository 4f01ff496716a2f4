import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Packs the node and its dependencies into one jar: {@code NodeJar.java OUTPUT VERSION TIMESTAMP CLASSPATH}. The build
 * runs this file from source.
 *
 * <p>Entries are copied in their compressed form. Recompressing them, as maven-shade-plugin does, takes longer than
 * compiling everything. The first jar on the class path that has an entry wins; files that several jars contribute to
 * are concatenated.
 */
final class NodeJar {
    /**
     * Signatures and indexes of individual jars, module descriptors, debug symbols, and native libraries for systems
     * that have no tokenizer.
     */
    private static final Pattern LEFT_OUT = Pattern.compile(String.join(
            "|",
            "META-INF/[^/]+\\.(SF|DSA|RSA)",
            "META-INF/(INDEX\\.LIST|MANIFEST\\.MF|maven/.*|helidon/config-metadata\\.json)",
            "(META-INF/versions/\\d+/)?module-info\\.class",
            "ai/onnxruntime/native/osx-x64/.*",
            "ai/onnxruntime/native/.*(\\.pdb|\\.dSYM/.*)",
            // The tokenizers of models that Kontor does not use.
            "bert-.*"));

    private static final Pattern JOINED =
            Pattern.compile("META-INF/services/.+|META-INF/helidon/manifest|(reference|kontor-defaults)\\.conf");
    private static final Pattern LICENSE =
            Pattern.compile("(META-INF/)?(LICENSE|NOTICE|DEPENDENCIES)[^/]*", Pattern.CASE_INSENSITIVE);

    private final ZipArchiveOutputStream out;
    private final long time;
    private final Set<String> written = new HashSet<>();
    private final Map<String, ByteArrayOutputStream> joined = new TreeMap<>();

    private NodeJar(ZipArchiveOutputStream out, Instant time) {
        this.out = out;
        this.time = time.toEpochMilli();
    }

    public static void main(String[] arguments) throws IOException {
        var jar = Path.of(arguments[0]);
        var unfinished = jar.resolveSibling(jar.getFileName() + ".part");
        try (var out = new ZipArchiveOutputStream(unfinished)) {
            var node = new NodeJar(out, Instant.parse(arguments[2]));
            node.write("META-INF/MANIFEST.MF", manifest(arguments[1]));
            for (var part : arguments[3].split(java.io.File.pathSeparator)) {
                // The class path begins with this module's own folder of classes, which has none.
                if (part.endsWith(".jar")) {
                    node.add(Path.of(part));
                }
            }
            for (var file : node.joined.entrySet()) {
                node.write(file.getKey(), file.getValue().toByteArray());
            }
        }
        // A node that is running from the old file keeps using it.
        Files.move(unfinished, jar, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private static byte[] manifest(String version) throws IOException {
        var manifest = new Manifest();
        var main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.MAIN_CLASS, "kontor.node.Launcher");
        main.put(Attributes.Name.IMPLEMENTATION_TITLE, "Kontor");
        main.put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        main.put(Attributes.Name.MULTI_RELEASE, "true");
        main.putValue("Enable-Native-Access", "ALL-UNNAMED");
        var bytes = new ByteArrayOutputStream();
        manifest.write(bytes);
        return bytes.toByteArray();
    }

    private void add(Path jar) throws IOException {
        try (var zip = ZipFile.builder().setPath(jar).get()) {
            for (var entry : Collections.list(zip.getEntriesInPhysicalOrder())) {
                var name = entry.getName();
                if (LEFT_OUT.matcher(name).matches()) {
                    continue;
                }
                if (JOINED.matcher(name).matches()) {
                    join(name, zip.getInputStream(entry).readAllBytes());
                } else if (LICENSE.matcher(name).matches()) {
                    copy(zip, entry, "META-INF/licenses/" + jar.getFileName() + "/" + name.replace("META-INF/", ""));
                } else {
                    copy(zip, entry, name);
                }
            }
        }
    }

    private void join(String name, byte[] text) throws IOException {
        var all = joined.computeIfAbsent(name, missing -> new ByteArrayOutputStream());
        all.write(text);
        all.write('\n');
    }

    private void copy(ZipFile zip, ZipArchiveEntry entry, String name) throws IOException {
        if (!written.add(name)) {
            return;
        }
        var copy = new ZipArchiveEntry(name);
        copy.setMethod(entry.getMethod());
        copy.setSize(entry.getSize());
        copy.setCompressedSize(entry.getCompressedSize());
        copy.setCrc(entry.getCrc());
        copy.setTime(time);
        out.addRawArchiveEntry(copy, zip.getRawInputStream(entry));
    }

    private void write(String name, byte[] content) throws IOException {
        var entry = new ZipArchiveEntry(name);
        entry.setTime(time);
        out.putArchiveEntry(entry);
        new ByteArrayInputStream(content).transferTo(out);
        out.closeArchiveEntry();
    }
}

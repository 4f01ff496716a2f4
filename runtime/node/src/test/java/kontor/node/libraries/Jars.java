package kontor.node.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;

/** Fetches published libraries, and packs jars as builds do. */
public final class Jars {
    static final String[] OLD_JACKSON = {
        "com.fasterxml.jackson.core:jackson-databind:2.13.5",
        "com.fasterxml.jackson.core:jackson-core:2.13.5",
        "com.fasterxml.jackson.core:jackson-annotations:2.13.5"
    };
    public static final String H2 = "com.h2database:h2:2.3.232";

    private Jars() {}

    /** Returns the jars of these coordinates, without their dependencies. They cannot be on this class path. */
    public static synchronized List<Path> published(String... coordinates) {
        var overrides = ContextOverrides.create().withUserSettings(true);
        var local = System.getProperty("localRepository");
        var chosen = local == null ? overrides : overrides.withLocalRepositoryOverride(Path.of(local));
        try (var maven = Runtimes.INSTANCE.getRuntime().create(chosen.build())) {
            var jars = new ArrayList<Path>();
            for (var coordinate : coordinates) {
                var request = new ArtifactRequest(new DefaultArtifact(coordinate), maven.remoteRepositories(), null);
                jars.add(maven.repositorySystem()
                        .resolveArtifact(maven.repositorySystemSession(), request)
                        .getArtifact()
                        .getFile()
                        .toPath());
            }
            return jars;
        } catch (ArtifactResolutionException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns a jar of this many megabytes that cannot be compressed. */
    public static Path ballast(Path folder, int megabytes, long seed) throws IOException {
        var noise = new byte[megabytes << 20];
        new Random(seed).nextBytes(noise);
        return write(folder, Map.of("ballast-" + seed, noise));
    }

    /** Returns a business's jar with libraries inside it. */
    public static Path nested(Path business, List<Path> libraries) throws IOException {
        var files = read(business);
        for (var library : libraries) {
            files.put("META-INF/lib/" + library.getFileName(), Files.readAllBytes(library));
        }
        return write(business.resolveSibling(""), files);
    }

    /** Returns one jar with the files of all. */
    static Path shaded(Path business, List<Path> libraries) throws IOException {
        var files = read(business);
        for (var library : libraries) {
            read(library).forEach(files::putIfAbsent);
        }
        return write(business.resolveSibling(""), files);
    }

    /** Returns a copy of a jar with one more file. */
    static Path with(Path folder, Path jar, String name, String text) throws IOException {
        var files = read(jar);
        files.put(name, text.getBytes(UTF_8));
        return write(folder, files);
    }

    static Map<String, byte[]> read(Path jar) throws IOException {
        var files = new LinkedHashMap<String, byte[]>();
        if (Files.isDirectory(jar)) {
            try (var all = Files.walk(jar)) {
                for (var file : all.filter(Files::isRegularFile).toList()) {
                    files.put(jar.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
                }
            }
            return files;
        }
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : zip.stream().toList()) {
                files.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        return files;
    }

    static Path write(Path folder, Map<String, byte[]> files) throws IOException {
        var jar = Files.createTempFile(folder, "packed", ".jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (var file : files.entrySet()) {
                var entry = new ZipEntry(file.getKey());
                entry.setTime(0);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        }
        return jar;
    }
}

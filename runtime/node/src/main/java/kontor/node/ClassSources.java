package kontor.node;

import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Reads class files from the jars and folders of a class loader, which does not hand out the bytes that it defines. The
 * jars stay open, as the loader's own do, so both read the same file when one is replaced.
 */
final class ClassSources implements Closeable {
    private final List<Place> places = new ArrayList<>();

    /** A jar, or a folder if {@code jar} is null. */
    private record Place(Path path, URL url, @Nullable JarFile jar) {
        boolean has(URL resource) {
            return resource.toString().startsWith(jar == null ? url.toString() : "jar:" + url + "!/");
        }
    }

    /** A class file, with its jar's signers and manifest. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Source(byte[] bytes, CodeSource origin, @Nullable Manifest manifest) {}

    ClassSources(List<Path> paths, URL[] urls) {
        for (int i = 0; i < urls.length; i++) {
            var path = paths.get(i);
            try {
                var jar = Files.isDirectory(path)
                        ? null
                        : new JarFile(path.toFile(), true, ZipFile.OPEN_READ, Runtime.version());
                places.add(new Place(path, urls[i], jar));
            } catch (IOException e) {
                // The loader skips a file that is no jar, too.
            }
        }
    }

    /** Reads the file that the loader has found; null if it is in none of these places, or cannot be read. */
    @Nullable
    Source read(URL resource, String file) {
        try {
            for (var place : places) {
                if (place.has(resource)) {
                    return read(place, file);
                }
            }
            return null;
        } catch (IOException e) {
            return null;
        }
    }

    private static Source read(Place place, String file) throws IOException {
        var jar = place.jar();
        if (jar == null) {
            var bytes = Files.readAllBytes(place.path().resolve(file));
            return new Source(bytes, new CodeSource(place.url(), (CodeSigner[]) null), null);
        }
        var entry = jar.getJarEntry(file);
        if (entry == null) {
            throw new IOException(file + " is gone from " + place.path());
        }
        try (var in = jar.getInputStream(entry)) {
            // The signers are known only when the entry has been read.
            var bytes = in.readAllBytes();
            return new Source(bytes, new CodeSource(place.url(), entry.getCodeSigners()), jar.getManifest());
        }
    }

    @Override
    public void close() throws IOException {
        for (var place : places) {
            if (place.jar() != null) {
                place.jar().close();
            }
        }
    }
}

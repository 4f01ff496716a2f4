package kontor.node.release;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The bytes of a jar, or of a folder of classes packed as one. */
final class JarContent {
    final String name;
    final byte[] bytes;
    final String hash;

    JarContent(Path path) {
        this.name = String.valueOf(path.getFileName());
        try {
            this.bytes = Files.isDirectory(path) ? packed(path.toRealPath()) : whole(path);
        } catch (IOException e) {
            throw new KontorException(
                    Code.BUSINESS_NOT_LOADED,
                    "the business jar " + path + " cannot be read: " + e.getMessage() + "; build or copy it again",
                    e);
        }
        this.hash = hash(bytes);
    }

    // A class loader treats a damaged jar as empty, which would deploy a release without rules.
    private static byte[] whole(Path jar) throws IOException {
        try (var _ = new ZipFile(jar.toFile())) {
            return Files.readAllBytes(jar);
        }
    }

    // The same files yield the same bytes, no matter when they were compiled.
    private static byte[] packed(Path folder) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var files = Files.walk(folder);
                var zip = new ZipOutputStream(bytes)) {
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                var entry = new ZipEntry(folder.relativize(file).toString().replace(File.separatorChar, '/'));
                entry.setTimeLocal(LocalDate.of(2000, 1, 1).atStartOfDay());
                zip.putNextEntry(entry);
                Files.copy(file, zip);
            }
        }
        return bytes.toByteArray();
    }

    static String hash(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}

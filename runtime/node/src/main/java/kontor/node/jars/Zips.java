package kontor.node.jars;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Reads jars with checks that {@link ZipFile} omits, and writes jars whose bytes depend on their files alone. */
final class Zips {
    private static final int FIRST_ENTRY = 0x04034b50;
    private static final int DIRECTORY = 0x02014b50;
    private static final int END = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int MAX_COMMENT = 0xffff;

    private Zips() {}

    /** Opens a jar. Throws {@link ZipException} if its end is missing. */
    static ZipFile open(Path jar) throws IOException {
        if (endsInsideAnotherJar(jar)) {
            throw new ZipException("it ends after one of its libraries");
        }
        try {
            return new ZipFile(jar.toFile());
        } catch (EOFException e) {
            throw new ZipException("its end is missing");
        }
    }

    // ZipFile takes the last end record that it finds. In a truncated jar, that may be an uncompressed library's.
    private static boolean endsInsideAnotherJar(Path jar) throws IOException {
        try (var file = FileChannel.open(jar)) {
            if (file.size() < END_BYTES || read(file, 0, 4).getInt(0) != FIRST_ENTRY) {
                return false;
            }
            int length = (int) Math.min(file.size(), END_BYTES + MAX_COMMENT);
            var tail = read(file, file.size() - length, length);
            for (int at = length - END_BYTES; at >= 0; at--) {
                if (tail.getInt(at) == END) {
                    int directory = tail.getInt(at + 16);
                    return directory > 0 && read(file, directory, 4).getInt(0) != DIRECTORY;
                }
            }
            return false;
        }
    }

    private static ByteBuffer read(FileChannel file, long from, int length) throws IOException {
        var bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        for (int read = 0; read >= 0 && bytes.hasRemaining(); ) {
            read = file.read(bytes, from + bytes.position());
        }
        return bytes.clear();
    }

    /** Copies an entry's content. Throws {@link ZipException} if that does not have its checksum. */
    static void copy(ZipFile zip, ZipEntry entry, OutputStream out) throws IOException {
        try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            in.transferTo(out);
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("wrong checksum");
            }
        } catch (ZipException | EOFException e) {
            throw new ZipException(entry.getName() + ": " + e.getMessage());
        }
    }

    /** Writes some entries of a jar as a new one. */
    static void write(ZipFile zip, List<? extends ZipEntry> entries, Path jar) throws IOException {
        // A reader of a stream expects the manifest first.
        var order = Comparator.comparing((ZipEntry entry) -> !entry.getName().equals(JarFile.MANIFEST_NAME))
                .thenComparing(ZipEntry::getName);
        try (var out = output(jar)) {
            String last = null;
            for (var entry : entries.stream().sorted(order).toList()) {
                if (!entry.getName().equals(last)) {
                    last = entry.getName();
                    var found = zip.getEntry(last);
                    out.putNextEntry(entry(last, found.getSize(), found.getCrc()));
                    copy(zip, found, out);
                }
            }
        }
    }

    /** Writes the files of a folder as a jar. */
    static void write(Path folder, Path jar) throws IOException {
        try (var files = Files.walk(folder);
                var out = output(jar)) {
            for (var file : files.skip(1).sorted().toList()) {
                var name = folder.relativize(file).toString().replace(File.separatorChar, '/');
                if (Files.isDirectory(file)) {
                    out.putNextEntry(entry(name + "/", 0, 0));
                } else if (Files.isRegularFile(file)) {
                    var bytes = Files.readAllBytes(file);
                    var checksum = new CRC32();
                    checksum.update(bytes);
                    out.putNextEntry(entry(name, bytes.length, checksum.getValue()));
                    out.write(bytes);
                }
            }
        }
    }

    private static ZipOutputStream output(Path jar) throws IOException {
        return new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
    }

    // Not compressed: two versions of zlib may differ in their output, and all nodes must compute the same hash.
    private static ZipEntry entry(String name, long size, long checksum) {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDate.of(2000, 1, 1).atStartOfDay());
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(size);
        entry.setCrc(checksum);
        return entry;
    }
}

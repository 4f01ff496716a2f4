package kontor.node.workbook;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Checks the container of a workbook before any of its XML is parsed: its kind, its size and its checksums. */
final class Archive {
    static final int MOST_PARTS = 10_000;

    private static final String ZIP = "504b0304";
    private static final String COMPOUND = "d0cf11e0";
    private static final long MIB = 1 << 20;
    private static final long MOST_BYTES = 1024 * MIB;

    /** Sheets shrink to a tenth or a thirtieth. A small file may exceed this, since a few long texts can. */
    private static final int MOST_RATIO = 100;

    private static final long ALWAYS_ALLOWED = 64 * MIB;

    /** POI holds these parts in memory: the lists of the other parts, and the document's properties. */
    private static final long MOST_BYTES_OF_LIST = 2 * MIB;

    private Archive() {}

    /** Returns whether a file begins like a workbook of any age. */
    static boolean isContainer(Path file) throws IOException {
        return Set.of(ZIP, COMPOUND).contains(start(file));
    }

    private static String start(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return HexFormat.of().formatHex(in.readNBytes(4));
        }
    }

    /** Throws unless the file is a whole archive that unpacks to no more than the limit. */
    static void check(Path file) throws IOException {
        if (start(file).equals(COMPOUND)) {
            throw compound(file);
        }
        try (var zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            refuseOtherKinds(file, zip);
            if (zip.size() > MOST_PARTS) {
                throw tooLarge(file + " has " + zip.size() + " parts; at most " + MOST_PARTS + " are read");
            }
            var parts = zip.stream().toList();
            refuseLarge(file, parts);
            for (var part : parts) {
                verify(file, zip, part);
            }
        } catch (ZipException | EOFException e) {
            throw damaged(file, String.valueOf(e.getMessage()));
        }
    }

    private static KontorException compound(Path file) {
        try (var container = new POIFSFileSystem(file.toFile(), true)) {
            var root = container.getRoot();
            if (root.hasEntry("EncryptedPackage")) {
                return unreadable(file + " is encrypted; save a copy without the password, and import that");
            }
            return root.hasEntry("Workbook") || root.hasEntry("Book")
                    ? otherKind(file, "a workbook in the old format .xls")
                    : otherKind(file, "an Office document, but no workbook");
        } catch (IOException | RuntimeException e) {
            return otherKind(file, "a workbook in the old format .xls, or an encrypted one, and it is damaged");
        }
    }

    private static void refuseOtherKinds(Path file, ZipFile zip) {
        if (zip.getEntry("mimetype") != null || zip.getEntry("content.xml") != null) {
            throw otherKind(file, "an OpenDocument file, such as .ods");
        }
        if (zip.getEntry("xl/workbook.bin") != null) {
            throw otherKind(file, "a workbook in the binary format .xlsb");
        }
        if (zip.getEntry("Index/Document.iwa") != null) {
            throw otherKind(file, "a document of Apple's Numbers");
        }
        if (zip.stream().noneMatch(part -> part.getName().equalsIgnoreCase("[Content_Types].xml"))) {
            throw unreadable(file + " is a zip archive, but no workbook; unpack it, and import the file inside");
        }
    }

    private static void refuseLarge(Path file, List<? extends ZipEntry> parts) throws IOException {
        long limit = Math.clamp(Files.size(file) * MOST_RATIO, ALWAYS_ALLOWED, MOST_BYTES);
        double all = parts.stream().mapToDouble(ZipEntry::getSize).sum();
        if (all > limit) {
            throw tooLarge(file + " unpacks to " + (long) Math.ceil(all / MIB)
                    + " MiB; the limit for a file of its size is " + limit / MIB + " MiB");
        }
        long lists = parts.stream()
                .filter(Archive::isList)
                .mapToLong(ZipEntry::getSize)
                .sum();
        if (lists > MOST_BYTES_OF_LIST) {
            throw tooLarge(file + " has " + lists + " bytes of lists of its parts; the limit is " + MOST_BYTES_OF_LIST);
        }
    }

    private static boolean isList(ZipEntry part) {
        var name = part.getName().toLowerCase(Locale.ROOT);
        return name.equals("[content_types].xml")
                || name.equals("docprops/core.xml")
                || (name.endsWith(".rels") && !isOfSheet(name));
    }

    /** Returns whether a part belongs to the links and pictures of a sheet, which are never read. */
    static boolean isOfSheet(String name) {
        return name.matches("(?i)/?xl/[^/]+/_rels/.*");
    }

    // The sizes above are what the directory claims. Unpacking ends with the first bytes beyond a claim.
    private static void verify(Path file, ZipFile zip, ZipEntry part) throws IOException {
        var checksum = new CRC32();
        var buffer = new byte[16 * 1024];
        long size = 0;
        try (var in = zip.getInputStream(part)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                size += count;
                if (size > part.getSize()) {
                    throw tooLarge(file + " unpacks to more than its directory says: " + part.getName()
                            + " is larger than " + part.getSize() + " bytes");
                }
                checksum.update(buffer, 0, count);
            }
        }
        if (checksum.getValue() != part.getCrc()) {
            throw damaged(file, "the checksum of " + part.getName() + " is wrong");
        }
    }

    private static KontorException otherKind(Path file, String kind) {
        return unreadable(file + " is " + kind + "; save it as .xlsx or as CSV, and import that file");
    }

    static KontorException damaged(Path file, String detail) {
        return unreadable(file + " is a workbook that is cut off or damaged (" + detail + "); copy or save it again");
    }

    static KontorException unreadable(String message) {
        return new KontorException(Code.UNREADABLE_WORKBOOK, message);
    }

    static KontorException tooLarge(String message) {
        return new KontorException(Code.WORKBOOK_TOO_LARGE, message + ". Save the sheet as CSV, and import that file");
    }
}

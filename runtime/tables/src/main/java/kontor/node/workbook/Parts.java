package kontor.node.workbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JRuntimeException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.apache.poi.openxml4j.opc.PackagingURIHelper;
import org.apache.poi.openxml4j.util.ZipFileZipEntrySource;
import org.jspecify.annotations.Nullable;

/** The open package of a workbook that has passed {@link Archive#check}: its parts, and how they are related. */
final class Parts implements AutoCloseable {
    private final Path file;
    private final OPCPackage parts;

    /** POI would hold the links of all sheets in memory, and a column of addresses has one for each row. */
    private static final class WithoutLinks extends ZipFileZipEntrySource {
        WithoutLinks(ZipFile zip) {
            super(zip);
        }

        @Override
        public Enumeration<? extends ZipArchiveEntry> getEntries() {
            return Collections.enumeration(Collections.list(super.getEntries()).stream()
                    .filter(entry -> !Archive.isOfSheet(entry.getName()))
                    .toList());
        }
    }

    Parts(Path file) throws IOException {
        this.file = file;
        var bytes = Files.newByteChannel(file);
        try {
            parts = OPCPackage.open(new WithoutLinks(
                    ZipFile.builder().setSeekableByteChannel(bytes).get()));
        } catch (IOException | InvalidFormatException | OpenXML4JRuntimeException | IllegalArgumentException e) {
            bytes.close();
            throw Archive.damaged(file, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the name of the part that lists the sheets, or null if the document is of another kind. */
    @Nullable
    String main() {
        for (var relation : parts.getRelationships()) {
            if (is(relation, "officeDocument")
                    && part(target(relation)).getContentType().matches("(?i).*(sheet|excel|/xml$).*")) {
                return target(relation);
            }
        }
        return null;
    }

    /** Returns the names of the parts to which a part refers, by the id of the reference; {@code kind} is a pattern. */
    Map<String, String> related(String name, String kind) {
        var related = new HashMap<String, String>();
        try {
            for (var relation : part(name).getRelationships()) {
                if (is(relation, kind)) {
                    related.put(relation.getId(), target(relation));
                }
            }
        } catch (InvalidFormatException e) {
            throw Archive.damaged(file, String.valueOf(e.getMessage()));
        }
        return related;
    }

    // The strict form has other prefixes.
    private static boolean is(PackageRelationship relation, String kind) {
        return relation.getRelationshipType().matches("(?i).*/" + kind);
    }

    private static String target(PackageRelationship relation) {
        return relation.getTargetURI().toString();
    }

    XmlPart xml(String name) throws XMLStreamException {
        try {
            return new XmlPart(part(name).getInputStream());
        } catch (IOException e) {
            throw Archive.damaged(file, String.valueOf(e.getMessage()));
        }
    }

    private PackagePart part(String name) {
        try {
            var part = parts.getPart(PackagingURIHelper.createPartName(name));
            if (part == null) {
                throw Archive.damaged(file, "its part " + name + " is missing");
            }
            return part;
        } catch (InvalidFormatException e) {
            throw Archive.damaged(file, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        parts.revert();
    }
}

package kontor.ingress.bodies;

import kontor.sdk.StoredFile;

/** The bodies of {@code /files}. */
public final class FileBodies {
    private FileBodies() {}

    /** Stands for a body that is a file's own bytes. */
    public record Bytes() {}

    /** The description of a file. */
    @Schema(name = "File", required = true)
    public record FileView(String id, String name, String type, long size, String sha256) {
        public static FileView of(StoredFile.About about) {
            return new FileView(about.id(), about.name(), about.type(), about.size(), about.sha256());
        }
    }

    /** A signed link. */
    @Schema(name = "FileLink", required = true)
    public record Link(String url) {}
}

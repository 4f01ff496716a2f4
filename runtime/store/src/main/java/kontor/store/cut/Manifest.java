package kontor.store.cut;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import kontor.kernel.archive.Items;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Describes a complete archive. Its file is written last: a line of JSON, and a line with that line's SHA-256.
 *
 * @param format the version of the manifest and its pieces
 * @param items the version of the {@link Items} in the pieces
 * @param name the archive's folder
 * @param store the id that all copies of the store share; empty if no node has been started on it
 * @param moment an instant at which the store was as in the archive
 * @param shards the store's number of shards
 * @param pieces the pieces, in the order in which they were read
 */
public record Manifest(
        int format, int items, String name, String store, Instant moment, int shards, List<Piece> pieces) {
    static final int FORMAT = 1;
    static final String FILE = "manifest.json";

    /**
     * A file of the archive.
     *
     * @param again whether its rows were read again, and replace earlier ones with their keys
     */
    public record Piece(String name, long bytes, String sha256, int rows, boolean again) {}

    /** Returns the size of all pieces. */
    public long bytes() {
        return pieces.stream().mapToLong(Piece::bytes).sum();
    }

    byte[] encode() {
        var json = Wire.write(this, Manifest.class);
        return (new String(json, UTF_8) + "\n{\"sha256\":\"" + sha256(json) + "\"}\n").getBytes(UTF_8);
    }

    /** Returns nothing if the file is cut or altered. Refused with KON-3003 if a newer version wrote it. */
    static Optional<Manifest> decode(byte[] file) {
        int end = 0;
        while (end < file.length && file[end] != '\n') {
            end++;
        }
        var json = Arrays.copyOf(file, end);
        if (!new String(file, end, file.length - end, UTF_8).equals("\n{\"sha256\":\"" + sha256(json) + "\"}\n")) {
            return Optional.empty();
        }
        var tree = Json.parseOwn(json);
        int format = tree.path("format").asInt();
        int items = tree.path("items").asInt();
        if (format > FORMAT || items > Items.VERSION) {
            throw new KontorException(
                    Code.NEWER_FORMAT,
                    "the backup has an archive of format " + format + "." + items
                            + ", and this version of Kontor reads up to " + FORMAT + "." + Items.VERSION
                            + "; use the version that wrote it");
        }
        return Optional.of(Wire.read(json, Manifest.class));
    }

    static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}

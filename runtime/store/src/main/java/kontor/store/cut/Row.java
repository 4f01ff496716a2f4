package kontor.store.cut;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Items;
import kontor.kernel.archive.Key;

/** An item in a piece of an archive. A piece is a gzip file of rows, each a key and a value behind their lengths. */
@SuppressWarnings("ArrayRecordComponent")
record Row(String key, byte[] value) {
    static Row of(Item item) {
        // All tables have one key, under which they are read together.
        return new Row(text(item.key()) + (item instanceof Item.Table table ? table.noun() : ""), Items.write(item));
    }

    static String text(Key key) {
        return new String(Items.write(key), UTF_8);
    }

    static Key key(String text) {
        return Items.key(text.getBytes(UTF_8));
    }

    Item item() {
        return Items.item(value);
    }

    static byte[] pack(List<Row> rows) {
        var piece = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(piece)))) {
            for (var row : rows) {
                for (var part : List.of(row.key().getBytes(UTF_8), row.value())) {
                    out.writeInt(part.length);
                    out.write(part);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return piece.toByteArray();
    }

    /** Reads a piece whose checksum is right. */
    static List<Row> unpack(byte[] piece, int count) {
        var rows = new ArrayList<Row>(count);
        try (var in =
                new DataInputStream(new BufferedInputStream(new GZIPInputStream(new ByteArrayInputStream(piece))))) {
            while (rows.size() < count) {
                rows.add(new Row(new String(in.readNBytes(in.readInt()), UTF_8), in.readNBytes(in.readInt())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }
}

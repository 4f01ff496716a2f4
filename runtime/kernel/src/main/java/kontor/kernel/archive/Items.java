package kontor.kernel.archive;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.io.IOException;
import java.util.Comparator;
import java.util.Locale;
import kontor.kernel.backend.Slot;
import kontor.kernel.message.Wire;

/** Items and keys as JSON. The simple names of their records, and of slots, are stored. */
public final class Items {
    /** The version of this form. */
    public static final int VERSION = 1;

    /** The order in which items are put. */
    public static final Comparator<Item> ORDER = Comparator.comparing(Item::key, Key.ORDER)
            .thenComparingLong(item -> item instanceof Item.Logged logged ? logged.position() : 0);

    private static final JsonMapper MAPPER = mapper();
    private static final ObjectWriter ITEMS = MAPPER.writerFor(Item.class);
    private static final ObjectWriter KEYS = MAPPER.writerFor(Key.class);

    private Items() {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
    private interface Named {}

    private static JsonMapper mapper() {
        var mapper = Wire.newMapper();
        for (var type : new Class<?>[] {Item.class, Key.class, Slot.class}) {
            mapper.addMixIn(type, Named.class);
            for (var kind : type.getPermittedSubclasses()) {
                mapper.registerSubtypes(new NamedType(kind, kind.getSimpleName().toLowerCase(Locale.ROOT)));
            }
        }
        return mapper;
    }

    public static byte[] write(Item item) {
        return write(ITEMS, item);
    }

    public static byte[] write(Key key) {
        return write(KEYS, key);
    }

    private static byte[] write(ObjectWriter writer, Object value) {
        try {
            return writer.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Throws {@link IllegalArgumentException} if the bytes are no item. */
    public static Item item(byte[] json) {
        return read(json, Item.class);
    }

    /** Throws {@link IllegalArgumentException} if the bytes are no key. */
    public static Key key(byte[] json) {
        return read(json, Key.class);
    }

    private static <T> T read(byte[] json, Class<T> type) {
        try {
            return MAPPER.readValue(json, type);
        } catch (IOException e) {
            throw new IllegalArgumentException("not a stored " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }
}
